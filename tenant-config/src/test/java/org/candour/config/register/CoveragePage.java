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

  private static final String STATES = "Enforced | Recorded | Guidance | Background | Remains";

  private static final String INTRODUCTION =
      """
      # Coverage of the source documents

      The four bundled frameworks are based on their partnerships' own documents. This page shows how many of the rules in
      those documents Candour enforces, and what it does with the others. [`rules.csv`](../src/test/resources/register/rules.csv) says what each rule asks.
      Each rule is in one of five states:

      - **Enforced:** Candour refuses or flags a breach, or calculates what the rule asks.
      - **Recorded:** Candour keeps the information that the rule requires, from a form or from the record. It cannot tell whether
        an answer is true or good enough.
      - **Guidance:** Candour shows the rule beside the work, and records nothing about it.
      - **Background:** the rule only informs, so there is nothing to do.
      - **Remains:** Candour does not do all that the rule asks. These rules are listed below, each with the reason.

      [`evidence.csv`](../src/test/resources/register/evidence.csv) gives each rule's state. It names the tests of each enforced or
      recorded rule, and the steps that show each piece of guidance. The build checks that those tests and steps exist.

      The build also [proves each enforced rule](changing.md#proving-that-a-rule-is-enforced). It loosens the rule, and checks that a verdict,
      date, status or reader changes in the rule's test. One such change is enough, so a rule with several clauses may have only one clause
      proved. Whether the tests capture all that a rule means is a judgement, which the partnerships have not confirmed.

      If you change `evidence.csv`, run `RuleEvidenceTest` and copy `target/coverage.md` over this page.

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
    page.append("| Partnership | Rules | " + STATES + " |\n|---|--:|--:|--:|--:|--:|--:|\n");
    partnerships.forEach(id -> count(name(id), rule -> rule.partnership().equals(id)));
    count("**All**", rule -> true);
    page.append("\n| Rule that remains | What it asks | Why it remains |\n|---|---|---|\n");
    evidence.stream().filter(line -> line.state() == State.REMAINS).forEach(this::remaining);
    return page.toString();
  }

  private void remaining(RuleEvidence line) {
    page.append("| " + line.rule() + " | " + rule(line).message() + " | " + line.detail() + " |\n");
  }

  private void count(String label, Predicate<RuleRegister.Row> included) {
    List<RuleEvidence> lines = lines(included);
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
