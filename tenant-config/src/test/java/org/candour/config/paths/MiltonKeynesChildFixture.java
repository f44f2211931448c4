package org.candour.config.paths;

import static org.candour.config.paths.CaseDriver.choice;
import static org.candour.config.paths.CaseDriver.day;
import static org.candour.config.paths.CaseDriver.text;
import static org.candour.config.paths.CaseDriver.yes;

import java.time.Duration;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PersonId;

/**
 * Test fixture: a fictional child's rapid review in Milton Keynes, at referral, at decision and
 * with a long journal.
 */
final class MiltonKeynesChildFixture {
  static final Map<String, Value> DECISION =
      Map.of(
          "reasons", text("Invented reasons."),
          "immediate-learning", text("none"),
          "good-practice", text("none"),
          "improvements", yes(),
          "recurrent-themes", yes(),
          "agencies-together", yes(),
          "panel-suggested", CaseDriver.no());

  private MiltonKeynesChildFixture() {}

  /** Referred on Monday 2 March 2026. */
  static CaseDriver referred() {
    return referred(CaseDriver.of("mk-together"));
  }

  private static CaseDriver referred(CaseDriver path) {
    return path.post(
            "mk-together-team",
            "safeguarding-scrutineer",
            "director-children",
            "director-adults",
            "icb-chief-nurse",
            "detective-inspector",
            "safeguarding-and-quality",
            "mkcc-chief-executive")
        .worksFor("social-worker", "mkcc")
        .worksFor("nurse", "mkuh")
        .on("2026-03-02")
        .by("social-worker")
        .refers(
            "child-rapid-review",
            "mkcc",
            Map.of(
                "subject", choice("child"),
                "abuse", choice("suspected"),
                "died", CaseDriver.no(),
                "seriously-harmed", yes(),
                "place", choice("our-area"),
                "council-aware", day("2026-02-27"),
                "professional-aware", day("2026-02-27")),
            Map.of("reason", text("Invented reason.")));
  }

  /** Holds a quorate panel meeting. */
  static String panel(CaseDriver path) {
    return path.meeting(
        "lcrp", "recommendation", "director-children", "icb-chief-nurse", "detective-inspector");
  }

  static Vote[] ayes() {
    return new Vote[] {
      vote("director-children", "council-children", Ballot.AYE),
      vote("icb-chief-nurse", "health", Ballot.AYE),
      vote("detective-inspector", "police", Ballot.AYE)
    };
  }

  private static Vote vote(String person, String seat, Ballot ballot) {
    return new Vote(new PersonId(person), seat, ballot);
  }

  /**
   * Builds a review that is decided, challenged and decided again, with facts and corrections in
   * between, until its journal has this many entries.
   */
  static CaseDriver ofLength(int entries) {
    CaseDriver path = decided();
    for (int turn = 0; path.journal().size() < entries; turn++) {
      path.later(Duration.ofHours(1));
      turn(path, turn);
    }
    return path;
  }

  static CaseDriver decided() {
    CaseDriver path = begun(referred(), "tvp", "mkuh");
    return path.on("2026-03-17").does(decision(path));
  }

  static CaseDriver begun(CaseDriver path, String... agencies) {
    path.by("mk-together-team");
    return path.does(path.done("threshold-agreement", "strategy-meeting"))
        .does(path.done("referral-form"))
        .does(path.done("begin"))
        .does(path.agencies(agencies));
  }

  private static void turn(CaseDriver path, int turn) {
    Value value = new Value.YesNo(turn % 2 == 0);
    switch (turn % 5) {
      case 0 -> path.by("mk-together-team").does(fact("looked-after", value));
      case 1 ->
          path.by("mk-together-team")
              .does(corrects(path.journal().get(path.journal().size() - 1), value));
      case 2 ->
          path.by("safeguarding-scrutineer")
              .does(
                  path.answers(
                      "scrutineer",
                      "challenges",
                      Map.of("challenge", text("Invented challenge."))));
      case 3 -> answerChallenge(path);
      default -> path.by("mk-together-team").does(decision(path));
    }
  }

  /** Answers the challenge in the latest entry. */
  static void answerChallenge(CaseDriver path) {
    path.by("mk-together-team")
        .does(
            new ScrutinyEvent.ChallengeAnswered(
                path.journal().size(), Map.of("text", text("Invented answer."))));
  }

  private static JournalEvent decision(CaseDriver path) {
    return path.decides("lcrp", panel(path), "recommendation", "lcspr", DECISION, ayes());
  }

  private static JournalEvent fact(String name, Value value) {
    return new ReviewEvent.FactsRecorded(Map.of(name, value));
  }

  private static JournalEvent corrects(JournalEntry fact, Value value) {
    return new CorrectionEvent.Corrected(
        fact.sequence(), "looked-after", Map.of("looked-after", value));
  }
}
