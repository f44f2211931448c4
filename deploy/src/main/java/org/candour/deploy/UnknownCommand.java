package org.candour.deploy;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Detects command-line arguments that look like a mistyped command, so that they do not start the
 * service by accident.
 */
final class UnknownCommand {
  static final int EXIT_FAILURE = 2;

  private static final Set<String> POLICY_SUBCOMMANDS =
      Set.of("check", "examples", "compare", "try", "propose");
  private static final String USAGE =
      """
      Usage: java -jar candour.jar [COMMAND]. With no command, starts the service.
        policy             validate, test and propose policy files
        export, import     move one partnership between installations
        backup, restore    back up or restore the whole installation
        verify             verify the audit trail
      """;

  private UnknownCommand() {}

  /** Returns the usage or error message, or empty if the service should start. */
  static Optional<String> messageFor(List<String> arguments) {
    String first = arguments.isEmpty() ? "" : arguments.get(0);
    if (first.equals("--help") || first.equals("help")) {
      return Optional.of(USAGE);
    }
    // for compatibility, a single word such as "start", optionally with flags, starts the service
    boolean alone =
        arguments.stream()
            .skip(1)
            .findFirst()
            .map(argument -> argument.startsWith("-"))
            .orElse(true);
    if (first.startsWith("-") || (alone && !POLICY_SUBCOMMANDS.contains(first))) {
      return Optional.empty();
    }
    return Optional.of(
        POLICY_SUBCOMMANDS.contains(first)
            ? "Nothing was done. Usage: java -jar candour.jar policy "
                + String.join(" ", arguments)
                + "\n"
            : "Nothing was done. Unknown command “" + first + "”.\n" + USAGE);
  }
}
