import Foundation

/// The certificate authorities against which a server is verified.
///
/// libpq knows `sslrootcert=system` only from version 16 on. Before, it looks for a file of that
/// name, and in most modes then connects without verifying anything. So the word is replaced here by
/// the system's file, which every version of libpq and of `psql` understands.
package enum TrustedRoots {
    /// Where Debian and Alpine, Fedora, and openSUSE keep the roots.
    private static let systemFiles = [
        "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt",
        "/etc/ssl/ca-bundle.pem",
    ]

    /// The file of the system's roots, or nil if neither the address nor libpq's variables ask for
    /// them. It goes only with `verify-full`, since anybody can get a certificate from a public
    /// authority for some other name.
    static func systemFile(for settings: [String: String], _ variables: [String: String])
        throws(PostgresError) -> String?
    {
        guard settings["sslrootcert"] ?? variables["PGSSLROOTCERT"] == "system" else { return nil }
        if let mode = settings["sslmode"] ?? variables["PGSSLMODE"], mode != "verify-full" {
            throw .misuse(
                "sslrootcert=system needs sslmode=verify-full, which also checks the server's name")
        }
        let chosen = variables["SSL_CERT_FILE", default: ""]
        let files = chosen.isEmpty ? systemFiles : [chosen]
        guard let file = files.first(where: FileManager.default.isReadableFile(atPath:)) else {
            throw .misuse(
                "sslrootcert=system needs the system's certificates, but \(files[0]) cannot be read. "
                    + "Install ca-certificates, or name their file in SSL_CERT_FILE")
        }
        return file
    }

    /// Replaces what libpq advises when it finds no roots, which is to turn verification off.
    package static func withSafeAdvice(_ message: String) -> String {
        message.replacing(
            /Either provide the file[^\n]*disable server certificate verification\./,
            with: "Name your authority's file with sslrootcert=FILE, or trust the system's "
                + "with sslrootcert=system.")
    }
}
