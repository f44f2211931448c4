package org.candour.config.register;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.candour.config.BundledFrameworks;
import org.candour.config.mutation.RuleRegister;
import org.candour.config.register.RuleEvidence.State;
import org.candour.domain.tenancy.PartnershipId;

/** Writes {@code docs/coverage.md} from the register of rules and their evidence. */
final class CoveragePage {
  /** The names of topics A to U. */
  private static final List<String> TOPICS =
      List.of(
          "Bodies and membership",
          "Chairs and rotation",
          "Quorum and voting",
          "Meeting frequency and publicity",
          "Review types and threshold criteria",
          "Referral and screening",
          "Process stages",
          "Timelines",
          "Decisions and endorsement",
          "Disagreement and escalation",
          "Notifications",
          "Information requests and returns",
          "Documents, packs and confidentiality",
          "Action plans and reporting lines",
          "Learning and training",
          "Publication and sharing",
          "Scrutiny duties",
          "Finance and commissioning",
          "Family and practitioner involvement",
          "Audits",
          "Framework governance and background");

  private static final String INTRODUCTION =
      """
      # Coverage of the source documents

      The four bundled frameworks are based on their partnerships' own documents. This page counts the rules in those
      documents by what Candour does with them.

      - **Works:** Candour enforces, calculates, prompts or records what the rule asks, and a named test or example
        exercises it. Ticking a step counts only if the rule asks for no more than a prompt.
      - **Background:** the rule only informs, so there is nothing to do.
      - **Remains:** Candour does not do all that the rule asks. Each is listed with the reason.

      The build checks that every named test and example exists. Whether it does justice to the rule is a judgement, and the
      partnerships have not confirmed it. [`evidence.csv`](../src/test/resources/register/evidence.csv) names the tests for each
      rule. After changing it, run `RuleEvidenceTest` and copy `target/coverage.md` over this page.

      """;

  private final List<RuleEvidence> evidence;
  private final Map<String, RuleRegister.Row> rules;
  private final StringBuilder page = new StringBuilder(INTRODUCTION);

  private CoveragePage(List<RuleEvidence> evidence, Map<String, RuleRegister.Row> rules) {
    this.evidence = evidence;
    this.rules = rules;
  }

  /** Returns the page as Markdown. */
  static String of(List<RuleEvidence> evidence, Map<String, RuleRegister.Row> rules) {
    return new CoveragePage(evidence, rules).write();
  }

  private String write() {
    List<String> partnerships =
        evidence.stream().map(line -> rule(line).partnership()).distinct().toList();
    header("Partnership");
    partnerships.forEach(id -> count(name(id), rule -> rule.partnership().equals(id)));
    count("**All**", rule -> true);
    partnerships.forEach(this::section);
    return page.toString();
  }

  private void section(String partnership) {
    Predicate<RuleRegister.Row> own = rule -> rule.partnership().equals(partnership);
    page.append("\n## ").append(name(partnership)).append("\n\n");
    header("Topic");
    for (int i = 0; i < TOPICS.size(); i++) {
      String letter = Character.toString('A' + i);
      count(letter + ". " + TOPICS.get(i), own.and(rule -> rule.topic().equals(letter)));
    }
    List<RuleEvidence> remaining =
        lines(own).stream().filter(line -> line.state() == State.REMAINS).toList();
    if (!remaining.isEmpty()) {
      page.append("\n| Rule that remains | What it asks | Why it remains |\n|---|---|---|\n");
      remaining.forEach(
          line ->
              page.append(
                  "| "
                      + line.rule()
                      + " | "
                      + rule(line).message()
                      + " | "
                      + line.detail()
                      + " |\n"));
    }
  }

  private void header(String first) {
    page.append("| " + first + " | Rules | Works | Background | Remains |\n");
    page.append("|---|--:|--:|--:|--:|\n");
  }

  private void count(String label, Predicate<RuleRegister.Row> included) {
    List<RuleEvidence> lines = lines(included);
    if (lines.isEmpty()) {
      return;
    }
    page.append("| " + label + " | " + lines.size() + " |");
    for (State state : State.values()) {
      page.append(" " + lines.stream().filter(line -> line.state() == state).count() + " |");
    }
    page.append('\n');
  }

  private List<RuleEvidence> lines(Predicate<RuleRegister.Row> included) {
    return evidence.stream().filter(line -> included.test(rule(line))).toList();
  }

  private RuleRegister.Row rule(RuleEvidence line) {
    return Objects.requireNonNull(rules.get(line.rule()));
  }

  private static String name(String partnership) {
    PartnershipId id = new PartnershipId(partnership);
    return BundledFrameworks.framework(id, BundledFrameworks.newestVersion(id)).name();
  }
}
