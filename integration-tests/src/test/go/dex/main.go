// Command dex serves Dex's own server on loopback for DexLoginIT, with one client and one user.
//
// Dex's own command is not used, because it also needs etcd's client and SQLite.
package main

import (
	"context"
	"flag"
	"net/http"
	"os"
	"strings"

	"github.com/dexidp/dex/connector"
	"github.com/dexidp/dex/server"
	"github.com/dexidp/dex/storage"
	"github.com/dexidp/dex/storage/memory"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/sirupsen/logrus"
)

// directory stands for the LDAP server behind Dex. It reads the user's groups from a file at each login and refresh.
type directory struct {
	GroupsFile string
}

func (d *directory) Open(string, logrus.FieldLogger) (connector.Connector, error) { return d, nil }

func (d *directory) Prompt() string { return "" }

func (d *directory) Login(ctx context.Context, scopes connector.Scopes, user, password string) (connector.Identity, bool, error) {
	identity, err := d.Refresh(ctx, scopes, connector.Identity{UserID: user, Email: user + "@example.org", EmailVerified: true})
	return identity, password == os.Getenv("USER_PASSWORD"), err
}

func (d *directory) Refresh(_ context.Context, _ connector.Scopes, identity connector.Identity) (connector.Identity, error) {
	groups, err := os.ReadFile(d.GroupsFile)
	identity.Groups = strings.Fields(string(groups))
	return identity, err
}

func main() {
	port := flag.String("port", "", "port on 127.0.0.1")
	callback := flag.String("callback", "", "redirect URI of the client qonnect")
	groups := flag.String("groups", "", "file with the user's groups")
	web := flag.String("web", "", "folder web of Dex's module")
	flag.Parse()

	log := logrus.New()
	address := "127.0.0.1:" + *port
	server.ConnectorsConfig["directory"] = func() server.ConnectorConfig { return &directory{*groups} }
	store := storage.WithStaticConnectors(memory.New(log), []storage.Connector{{ID: "directory", Type: "directory", Name: "Directory"}})
	store = storage.WithStaticClients(store, []storage.Client{{ID: "qonnect", Secret: os.Getenv("CLIENT_SECRET"), RedirectURIs: []string{*callback}}})
	dex, err := server.NewServer(context.Background(), server.Config{
		Issuer:             "http://" + address + "/dex",
		Storage:            store,
		SkipApprovalScreen: true,
		Web:                server.WebConfig{Dir: *web},
		Logger:             log,
		PrometheusRegistry: prometheus.NewRegistry(),
	})
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(http.ListenAndServe(address, dex))
}
