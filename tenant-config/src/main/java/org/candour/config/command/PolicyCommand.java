package org.candour.config.command;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/**
 * {@code java -jar candour.jar policy}: for those who keep their policy in files of their own. It
 * ends with {@link #FINE}, {@link #AGAINST} or {@link #UNDONE}.
 */
public final class PolicyCommand {
  /** Nothing stands against it. */
  public static final int FINE = 0;

  /** The policy has a defect, an example does not hold, or the service refused. */
  public static final int AGAINST = 1;

  /** It could not be done. */
  public static final int UNDONE = 2;

  private static final String USE =
      """
      Say what is to be done, and with which file:
        check FRAMEWORK [--examples FILE]      what is wrong with it
        examples FRAMEWORK [--examples FILE]   whether its examples hold, also those in examples.yaml
                                               beside it
        compare OLD NEW                        what the second says otherwise, in sentences
        try FRAMEWORK                          what it would do to the cases that run
        propose FRAMEWORK [--examples FILE] --from DAY [--summary TEXT] [--undo]
                                               send it for approval, in force from that day; with
                                               --undo also where it undoes what later versions changed
      The last two need a service: set CANDOUR_SERVICE to its address and CANDOUR_TOKEN to a token of yours.
      """;

  private PolicyCommand() {}

  /**
   * Carries it out.
   *
   * @param service {@code address} and {@code token} of the service, as far as they are known
   */
  public static int run(List<String> arguments, Map<String, String> service, PrintStream to) {
    try {
      Given given = Given.of(arguments);
      return switch (given.does()) {
        case "check" -> new PolicyFiles(to).check(given);
        case "examples" -> new PolicyFiles(to).examples(given);
        case "compare" -> new PolicyFiles(to).compare(given);
        case "try" -> new PolicyService(service, to).trial(given);
        case "propose" -> new PolicyService(service, to).propose(given);
        case "" -> throw new Unusable("Nothing was done.");
        default -> throw new Unusable("“" + given.does() + "” is none of what can be done.");
      };
    } catch (Unusable e) {
      to.println(e.getMessage());
      to.print(USE);
    } catch (Unreached e) {
      to.println(e.getMessage());
    } catch (IOException e) {
      to.println("It could not be done: " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return UNDONE;
  }
}
