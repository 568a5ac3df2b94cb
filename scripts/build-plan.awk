# Reads SwiftPM's build plan (release.yaml), and prints "module NAME" and "executable PATH" for the
# package in the folder $PACKAGE.
#
# Fails if a source imports a compiled module that its target does not depend on. The compiler accepts
# whatever an earlier build has left, so that would build here and fail with an empty cache.

function module_name(path) {
    sub(/.*\//, "", path)
    sub(/\.swiftmodule$/, "", path)
    return path
}

function allow(module, dependency,    names, i) {
    if ((module, dependency) in allowed) return
    allowed[module, dependency]
    split(dependencies[dependency], names, " ")
    for (i in names) allow(module, names[i])
}

function check_imports(file, module,    line, words, name) {
    while ((getline line < file) > 0) {
        if (line !~ /^([@a-z_]+ )*import [A-Za-z0-9_]+$/) continue
        name = words[split(line, words, " ")]
        if (!(name in is_compiled)) is_compiled[name] = (getline line < (modules_folder name ".swiftmodule")) > 0
        if (!is_compiled[name] || (module, name) in allowed) continue
        printf "error: %s imports %s, which is no dependency of %s in Package.swift\n",
            substr(file, length(ENVIRON["PACKAGE"]) + 1), name, module > "/dev/stderr"
        failed = 1
    }
    close(file)
}

BEGIN { FS = "\"" }

/^  "/ { command = $2 }

/^    inputs:/ { input_count = split($0, inputs, "\"") }

/^    outputs:/ && $(NF - 1) ~ /\/Modules\/[^\/]+\.swiftmodule$/ {
    modules_folder = $(NF - 1)
    sub(/[^\/]*$/, "", modules_folder)
    module = module_name($(NF - 1))
    for (i = 2; i < input_count; i += 2) {
        if (inputs[i] ~ /\.swiftmodule$/) dependencies[module] = dependencies[module] " " module_name(inputs[i])
        if (index(inputs[i], ENVIRON["PACKAGE"]) != 1) continue
        module_of[inputs[i]] = module
        ours[module]
    }
}

# The plan also has the executables of other packages, which are never built.
/^    outputs:/ && command ~ /^C\..*\.(exe|test)$/ {
    for (i = 2; i < input_count; i += 2) {
        if (match(inputs[i], /[^\/]+\.build\/[^\/]+$/)) linked[$2] = linked[$2] " " substr(inputs[i], RSTART)
    }
}

END {
    for (module in ours) {
        print "module", module
        allow(module, module)
        for (path in linked) if (index(linked[path], " " module ".build/")) executables[path]
    }
    for (path in executables) print "executable", path
    for (file in module_of) check_imports(file, module_of[file])
    exit failed
}
