// Book answers HTTP in place of each component of Bookinfo, and of the pause container. It asks the components that the
// real one asks, by their own names or at *_HOSTNAME and *_SERVICE_PORT, and answers 502 when one of them fails. It
// also answers the gRPC method book.Book/Ask, with an empty message.
//
// For tests it can misbehave, by the environment:
//
//	FAULT=exit:3s    ends with code 1 after that time; exit:0s at once
//	FAULT=unready    answers /health with 503
//	FAULT=memory:1s  takes memory after that time until it is killed
//	FAULT_ON=fog-    has the fault only on nodes whose name, which NODE says, begins so
//	LINGER=5s        goes on serving for that time after SIGTERM
//
// PORT is where it listens, 9080 if not given.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/signal"
	"sort"
	"strings"
	"sync"
	"syscall"
	"time"
)

const (
	connectTimeout = 1500 * time.Millisecond // a first packet that was lost is sent again after a second
	askTimeout     = 10 * time.Second
	// After SIGTERM connections still come until every node has heard that the pod ends.
	usualLinger = 5 * time.Second
)

func main() {
	if len(os.Args) > 1 && os.Args[1] == "pause" {
		pause()
		return
	}
	kind, after := fault()
	switch kind {
	case "exit":
		time.AfterFunc(after, func() {
			fmt.Println("ends as FAULT says")
			os.Exit(1)
		})
		if after == 0 {
			select {}
		}
	case "memory":
		time.AfterFunc(after, takeMemory)
	}
	if err := serve(name(), kind == "unready"); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// name is the argument, else the component's name as its pod has it.
func name() string {
	if len(os.Args) > 1 {
		return os.Args[1]
	}
	host, _ := os.Hostname()
	return strings.SplitN(host, "-", 2)[0]
}

// pause holds the namespaces of a pod and takes in orphaned processes.
func pause() {
	signals := make(chan os.Signal, 8)
	signal.Notify(signals, syscall.SIGTERM, syscall.SIGINT, syscall.SIGCHLD)
	for s := range signals {
		if s != syscall.SIGCHLD {
			return
		}
		for {
			if pid, err := syscall.Wait4(-1, nil, syscall.WNOHANG, nil); pid <= 0 || err != nil {
				break
			}
		}
	}
}

func fault() (string, time.Duration) {
	if !strings.HasPrefix(os.Getenv("NODE"), os.Getenv("FAULT_ON")) {
		return "", 0
	}
	kind, after, _ := strings.Cut(os.Getenv("FAULT"), ":")
	return kind, duration(after, 0)
}

func duration(text string, otherwise time.Duration) time.Duration {
	if text == "" {
		return otherwise
	}
	d, err := time.ParseDuration(text)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
	return d
}

func takeMemory() {
	fmt.Println("takes memory as FAULT says")
	var taken [][]byte
	for {
		block := make([]byte, 1<<20)
		for i := 0; i < len(block); i += 4096 {
			block[i] = 1
		}
		taken = append(taken, block)
		if len(taken) == 1<<14 { // a limit that does not work must not take the machine with it
			os.Exit(1)
		}
	}
}

func serve(name string, unready bool) error {
	pod, _ := os.Hostname()
	asked := components(name)
	client := &http.Client{Timeout: askTimeout, Transport: &http.Transport{DialContext: dial, DisableKeepAlives: true}}
	mux := http.NewServeMux()
	mux.HandleFunc("/health", func(w http.ResponseWriter, _ *http.Request) {
		if unready {
			http.Error(w, name+" is not ready", http.StatusServiceUnavailable)
			return
		}
		fmt.Fprintln(w, name, "is healthy")
	})
	mux.HandleFunc("/book.Book/Ask", answerGRPC)
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		answer, status := name+"@"+pod, http.StatusOK
		for _, url := range asked {
			part, err := ask(r.Context(), client, url)
			if err != nil {
				status = http.StatusBadGateway
				part = err.Error()
			}
			answer += " [" + part + "]"
		}
		w.WriteHeader(status)
		fmt.Fprintln(w, answer)
	})
	port := os.Getenv("PORT")
	if port == "" {
		port = "9080"
	}
	server := &http.Server{Addr: ":" + port, Handler: mux, ReadHeaderTimeout: askTimeout, Protocols: new(http.Protocols)}
	server.Protocols.SetHTTP1(true)
	server.Protocols.SetUnencryptedHTTP2(true)
	linger := duration(os.Getenv("LINGER"), usualLinger)
	ended := make(chan error, 1)
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGTERM, syscall.SIGINT)
	go func() {
		<-signals
		fmt.Println("ends in", linger)
		time.Sleep(linger)
		ended <- server.Shutdown(context.Background())
	}()
	fmt.Println(name, "serves at", server.Addr)
	if err := server.ListenAndServe(); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return <-ended
}

func answerGRPC(w http.ResponseWriter, r *http.Request) {
	if _, err := io.Copy(io.Discard, r.Body); err != nil {
		return // the caller has gone
	}
	w.Header().Set("Content-Type", "application/grpc")
	w.Header().Set(http.TrailerPrefix+"Grpc-Status", "0")
	w.Write(make([]byte, 5)) // the header of a message: not compressed, length 0
}

// components are the addresses of those that this one asks.
func components(name string) []string {
	hosts := map[string]string{}
	for _, usual := range map[string][]string{"productpage": {"details", "reviews"}, "reviews": {"ratings"}}[name] {
		hosts[strings.ToUpper(usual)] = usual
	}
	for _, variable := range os.Environ() {
		key, host, _ := strings.Cut(variable, "=")
		if component, ok := strings.CutSuffix(key, "_HOSTNAME"); ok && host != "" {
			hosts[component] = host
		}
	}
	var urls []string
	for component, host := range hosts {
		port := os.Getenv(component + "_SERVICE_PORT")
		if port == "" {
			port = "9080"
		}
		urls = append(urls, "http://"+net.JoinHostPort(host, port)+"/"+strings.ToLower(component)+"/0")
	}
	sort.Strings(urls)
	return urls
}

func ask(ctx context.Context, client *http.Client, url string) (string, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return "", err
	}
	answer, err := client.Do(request)
	if err != nil {
		return "", err
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	if err != nil {
		return "", err
	}
	text := strings.TrimSpace(string(body))
	if answer.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s: %s: %s", url, answer.Status, text)
	}
	return text, nil
}

type found struct {
	addresses []string
	until     time.Time
}

var names sync.Map

// lookUp keeps answers for a second: in a pod each name costs up to eight questions.
func lookUp(ctx context.Context, host string) ([]string, error) {
	if known, ok := names.Load(host); ok && time.Now().Before(known.(found).until) {
		return known.(found).addresses, nil
	}
	addresses, err := net.DefaultResolver.LookupHost(ctx, host)
	if err == nil {
		names.Store(host, found{addresses, time.Now().Add(time.Second)})
	}
	return addresses, err
}

// dial tries every address of the name, the next one when one does not take the connection, as most clients do.
func dial(ctx context.Context, network, address string) (net.Conn, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	addresses, err := lookUp(ctx, host)
	if err != nil {
		return nil, err
	}
	dialer := net.Dialer{Timeout: connectTimeout}
	var failed error
	for _, ip := range addresses {
		connection, err := dialer.DialContext(ctx, network, net.JoinHostPort(ip, port))
		if err == nil {
			return connection, nil
		}
		failed = errors.Join(failed, err)
	}
	return nil, failed
}
