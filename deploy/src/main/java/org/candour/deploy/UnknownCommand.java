package org.candour.deploy;

import java.util.List;
import java.util.Set;

/** Refuses unknown command-line arguments, so that they do not start the service by accident. */
final class UnknownCommand {
  static final int EXIT_FAILURE = 2;

  private static final Set<String> POLICY_SUBCOMMANDS =
      Set.of("check", "examples", "compare", "try", "propose");
  static final String USAGE =
      """
      Usage: java -jar candour.jar [COMMAND]. With no command, starts the service.
        policy             validate, test and propose policy files
        export, import     move one partnership between installations
        backup, restore    back up or restore the whole installation
        verify             verify the audit trail
        migrate            update the schema of an external database
        add-organisation   let an organisation's staff sign in with their work accounts
        recover            restore access for a business unit that is locked out
        --version          print the release and its commit
      """;

  private UnknownCommand() {}

  static boolean startsService(List<String> arguments) {
    return arguments.isEmpty() || arguments.equals(List.of("start"));
  }

  /** Returns the error message for arguments that name no command. */
  static String messageFor(List<String> arguments) {
    String first = arguments.get(0);
    if (POLICY_SUBCOMMANDS.contains(first)) {
      return "Nothing was done. Usage: java -jar candour.jar policy "
          + String.join(" ", arguments)
          + "\n";
    }
    return Set.of("start", "migrate", "version", "help").contains(first)
        ? "Nothing was done. “"
            + first
            + "” takes no arguments. Give settings as environment variables or system properties.\n"
        : "Nothing was done. Unknown command “" + first + "”.\n" + USAGE;
  }
}
