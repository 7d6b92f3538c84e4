// Command health judges Application resources as Argo CD and Flux do: with the shipped Lua check in Argo CD's interpreter,
// and with kstatus. It reads the check from the file in its argument and one resource from each line of standard input.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"

	lua "github.com/yuin/gopher-lua"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
)

func main() {
	for input := json.NewDecoder(os.Stdin); input.More(); {
		var resource unstructured.Unstructured
		check(input.Decode(&resource))
		// Argo CD opens no library of strings for a check, unless it is told to
		state := lua.NewState(lua.Options{SkipOpenLibs: true})
		lua.OpenBase(state)
		state.SetGlobal("obj", toLua(state, resource.Object))
		check(state.DoFile(os.Args[1]))
		result, err := status.Compute(&resource)
		check(err)
		fmt.Println(state.GetField(state.Get(-1), "status"), result.Status)
	}
}

func toLua(state *lua.LState, value any) lua.LValue {
	table := state.NewTable()
	switch typed := value.(type) {
	case map[string]any:
		for key, item := range typed {
			table.RawSetString(key, toLua(state, item))
		}
	case []any:
		for _, item := range typed {
			table.Append(toLua(state, item))
		}
	case int64:
		return lua.LNumber(typed)
	default:
		return lua.LString(fmt.Sprint(typed))
	}
	return table
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
