import Ring
import ShardStore
import Testing

@Suite("Lists of Postgres servers")
struct ZoneListTests {
    @Test(
        "A comma separates servers only where another URL begins",
        arguments: [
            "postgres://a/db", "postgresql://u:p,w=x?@a:1,b:2/db?host=c,d&options=-cwork_mem%3D8MB",
            "postgres://[::1]:1,[::2]:2/db",
        ])
    func commas(url: String) throws {
        for list in [url, "\(url),", "\(url),\(url)", "one=\(url),two=\(url),three=\(url)"] {
            let zones = try #require(ZoneList(argument: list), "\(list)")
            #expect(zones.servers.map(zones.url) == [url, url, url], "\(list)")
        }
    }

    @Test("A further server of a zone changes nothing of where the other zones are")
    func furtherServers() throws {
        let zones = try #require(ZoneList(argument: "postgres://a/db,z1/b=postgres://b/db?x=y"))
        #expect(zones.description == "z1,z1/b,z2,z3")
        #expect(
            zones.servers.map { zones.url(of: $0)?.dropFirst(11).first } == ["a", "b", "a", "a"])
        #expect((1...5).map { zones.server(ofShard: $0).name } == ["z1", "z2", "z3", "z1/b", "z2"])
    }

    @Test(
        "What is no list of Postgres URLs is refused",
        arguments: [
            "", ",", "postgres://a,mysql://b", "z=postgres://a,z=postgres://b",
            "postgres://a, postgres://b", "z1/=postgres://a", "z1/B=postgres://a",
            "z/a/b=postgres://a",
        ])
    func refused(list: String) { #expect(ZoneList(argument: list) == nil) }
}
