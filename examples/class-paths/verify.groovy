// Adding ringsim-junit adds one jar to each class path, changes no other, and exposes only the classes of its own package.
def modules = basedir.listFiles().findAll { new File(it, 'pom.xml').exists() }
assert modules
modules.each { module ->
    def jars = { name -> new File(module, "target/$name").text.tokenize(File.pathSeparator) }
    def (added, others) = jars('with-ringsim').split { new File(it).name.startsWith('ringsim-junit') }
    assert others == jars('without-ringsim')
    assert added.size() == 1
    new java.util.zip.ZipFile(added[0]).withCloseable { jar ->
        def files = jar.entries().findAll { !it.directory }*.name
        assert files.findAll { !(it ==~ 'io/ringsim/junit/[^/]+|META-INF/(ringsim/.+|maven/.+|MANIFEST.MF)') } == []
    }
}
return true
