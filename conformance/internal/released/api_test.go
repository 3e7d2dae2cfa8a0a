package released

import (
	"fmt"
	"go/token"
	"go/types"
	"path/filepath"
	"testing"
)

// exported returns the exported objects of a module's public packages by their full names.
func exported(t *testing.T, file string) map[string]types.Object {
	objects := map[string]types.Object{}
	for _, p := range readAPI(t, file) {
		if p.Name() == "main" {
			continue
		}
		for _, name := range p.Scope().Names() {
			if token.IsExported(name) {
				objects[p.Path()+"."+name] = p.Scope().Lookup(name)
			}
		}
	}
	if len(objects) < 100 {
		t.Fatalf("%s leads to only %d objects", file, len(objects))
	}
	return objects
}

// moves gives the named types of a release the ones that their names stand for now.
type moves map[*types.TypeName]*types.TypeName

// spell writes a type without aliases and the names of parameters.
func (m moves) spell(t types.Type) string {
	switch t := types.Unalias(t).(type) {
	case *types.Named:
		name := t.Obj()
		if now := m[name]; now != nil {
			name = now
		}
		var arguments []string
		for a := range t.TypeArgs().Types() {
			arguments = append(arguments, m.spell(a))
		}
		if name.Pkg() == nil {
			return name.Name()
		}
		return fmt.Sprint(name.Pkg().Path(), ".", name.Name(), arguments)
	case *types.Pointer:
		return "*" + m.spell(t.Elem())
	case *types.Slice:
		return "[]" + m.spell(t.Elem())
	case *types.Array:
		return fmt.Sprintf("[%d]%s", t.Len(), m.spell(t.Elem()))
	case *types.Chan:
		return fmt.Sprint("chan ", t.Dir(), m.spell(t.Elem()))
	case *types.Map:
		return "map[" + m.spell(t.Key()) + "]" + m.spell(t.Elem())
	case *types.Signature:
		return fmt.Sprint("func", m.spell(t.Params()), t.Variadic(), m.spell(t.Results()))
	case *types.Tuple:
		var parts []string
		for v := range t.Variables() {
			parts = append(parts, m.spell(v.Type()))
		}
		return fmt.Sprint(parts)
	case *types.Interface:
		var parts []string
		for method := range t.Methods() {
			parts = append(parts, method.Name()+" "+m.spell(method.Type()))
		}
		return fmt.Sprint("interface", parts)
	default:
		return t.String()
	}
}

// members returns what a program may rely on of an object.
func (m moves) members(o types.Object) map[string]string {
	if _, isType := o.(*types.TypeName); !isType {
		if c, ok := o.(*types.Const); ok {
			return map[string]string{"type": m.spell(o.Type()), "value": c.Val().ExactString()}
		}
		return map[string]string{"type": m.spell(o.Type())}
	}
	members := map[string]string{}
	if types.Comparable(o.Type()) {
		members["comparison"] = "possible"
	}
	if s, ok := o.Type().Underlying().(*types.Struct); ok {
		for field := range s.Fields() {
			if field.Exported() {
				members["field "+field.Name()] = m.spell(field.Type())
			}
		}
	} else {
		members["underlying type"] = m.spell(o.Type().Underlying())
	}
	for receiver, t := range map[string]types.Type{"method ": o.Type(), "pointer method ": types.NewPointer(o.Type())} {
		for method := range types.NewMethodSet(t).Methods() {
			if method.Obj().Exported() {
				members[receiver+method.Obj().Name()] = m.spell(method.Type())
			}
		}
	}
	return members
}

// apidiff takes a type that has moved behind an alias for another one, and then does not look into it. This test follows aliases.
func TestTypesOfTheAPIStay(t *testing.T) {
	if *trees == "" {
		t.Skip("needs the released API: run make compat")
	}
	now := exported(t, filepath.Join(*trees, "api"))
	then, moved := exported(t, filepath.Join(*trees, "api-released")), moves{}
	for name, o := range then {
		if _, isType := o.(*types.TypeName); !isType || now[name] == nil {
			continue
		}
		was, wasNamed := types.Unalias(o.Type()).(*types.Named)
		if is, isNamed := types.Unalias(now[name].Type()).(*types.Named); wasNamed && isNamed {
			moved[was.Obj()] = is.Obj()
		}
	}
	for name, o := range then {
		if now[name] == nil {
			t.Errorf("%s is gone", name)
			continue
		}
		has := moves{}.members(now[name])
		for member, was := range moved.members(o) {
			if has[member] != was {
				t.Errorf("%s: %s was %q, and is %q", name, member, was, has[member])
			}
		}
	}
}
