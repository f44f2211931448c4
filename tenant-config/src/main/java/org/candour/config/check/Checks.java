package org.candour.config.check;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.defect.Defect.Kind;
import org.candour.framework.Framework;

/**
 * Runs all semantic checks. The framework has already parsed successfully, so the checks can assume
 * that its references resolve.
 */
public final class Checks {
  private static final List<Check> ALL =
      List.of(
          new NobodyOwns(),
          new NobodyTold(),
          new NeverBegins(),
          new NeverHolds(),
          new EndorsesNoDecision(),
          new RulesOutNothing(),
          new SilenceAmiss(),
          new SequelAmiss(),
          new BlindAmiss(),
          new ApartAmiss(),
          new ReasonAmiss(),
          new AnsweredAmiss(),
          new NeverCounted(),
          new CannotComeRound(),
          new QuorumOutOfReach(),
          new ClocksClash(),
          new LadderEnds(),
          new BlocksAmiss(),
          new SameName(),
          new NothingFollows(),
          new NeverAsked(),
          new NeverCarried(),
          new NoSuchBusiness(),
          new NobodyMaySit(),
          new NoSuchStep(),
          new NoSuchEntries(),
          new ChronologyAmiss(),
          new NeverTabled(),
          new OnlyText());

  private Checks() {}

  public static Stream<Found> all(Framework framework) {
    return ALL.stream().flatMap(check -> check.of(framework));
  }

  /**
   * A problem found by a check.
   *
   * @param paths candidate document paths, most specific first; the first that exists in the
   *     document is the location
   */
  public record Found(List<String> paths, Kind kind, List<String> arguments) {
    public Found {
      paths = List.copyOf(paths);
      arguments = List.copyOf(arguments);
    }
  }

  interface Check {
    Stream<Found> of(Framework framework);
  }
}
