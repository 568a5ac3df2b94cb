package import ArgumentParser
import Observability
import ReplicaStore

/// The command line `larder`: it keeps a person's lists on this device, and has tools for those who
/// run the servers.
///
/// Commands only parse their arguments, call ReplicaStore, and report the result. The exit status
/// is 0 when done, 1 when refused, 2 for wrong use, and 75 if trying again later may help.
package struct LarderCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "larder",
        abstract: "Shared lists that work offline.",
        discussion: """
            Lists and items may be named by a unique beginning of their name, except to remove or move \
            something. Every edit is saved on this \
            device first and reaches the server when it can. Exit status: 0 done, 1 refused, 2 wrong use, 75 try again \
            later.
            """,
        version: Release.description,
        groupedSubcommands: [
            CommandGroup(
                name: "Account",
                subcommands: [
                    RegisterCommand.self, LoginCommand.self, LogoutCommand.self,
                    PasswordCommand.self, SessionsCommand.self, TokensCommand.self,
                    AccountCommand.self,
                    UsersCommand.self,
                ]),
            CommandGroup(
                name: "Lists",
                subcommands: [
                    ListsCommand.self, NewCommand.self, ShowCommand.self, RenameCommand.self,
                    TrashCommand.self, RestoreCommand.self, DeleteCommand.self,
                    EmptyTrashCommand.self, TodayCommand.self, ShopsCommand.self,
                    ProductsCommand.self,
                ]),
            CommandGroup(
                name: "Items",
                subcommands: [
                    AddCommand.self, CheckCommand.self, UncheckCommand.self, SkipCommand.self,
                    PostponeCommand.self, TakeCommand.self,
                    EditCommand.self, RemoveCommand.self, ClearCommand.self, MoveCommand.self,
                    TransferCommand.self,
                ]),
            CommandGroup(
                name: "Sharing",
                subcommands: [
                    ShareCommand.self, JoinCommand.self, MembersCommand.self, LinksCommand.self,
                ]),
            CommandGroup(
                name: "Sync",
                subcommands: [
                    SyncCommand.self, WatchCommand.self, StatusCommand.self, HistoryCommand.self,
                    RevertCommand.self, WhyCommand.self, CopiesCommand.self,
                ]),
            CommandGroup(
                name: "In and out", subcommands: [ImportCommand.self, ExportCommand.self]),
            CommandGroup(name: "Operators", subcommands: OperatorCommands.group),
        ])

    package init() {}

    package static func main() async {
        do {
            var command = try parseAsRoot(
                JoinCommand.shielding(Array(CommandLine.arguments.dropFirst())))
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                try command.run()
            }
        } catch {
            ExitStatus.end(error)
        }
    }
}
