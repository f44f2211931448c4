package org.candour.engine.validation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Finding;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.Verdict;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.OverrideAuthority;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;

/**
 * Collects the violations and flags for one event, then derives the refusals or the verdict from
 * them.
 */
public final class ValidationResult {
  private final List<Violation> against = new ArrayList<>();
  private final List<EntryFlag> marks = new ArrayList<>();
  private final Map<String, Finding> criteria = new HashMap<>();
  private final Strictness strictness;
  private final EntryBasis basis;
  private boolean waits;

  /** Creates a result to which every requirement applies. */
  public ValidationResult() {
    this.strictness = Strictness.FULL;
    this.basis = EntryBasis.ACT;
  }

  public ValidationResult(Proposal proposal) {
    this.strictness = proposal.strictness();
    this.basis = proposal.basis();
    if (proposal.undated()) {
      marks.add(
          new EntryFlag(
              EntryFlag.Kind.NOTE,
              Optional.empty(),
              "Recorded without the date on which it happened."));
    }
  }

  /** A violation, with the text of its flag. Flags stay in the journal permanently. */
  private record Violation(Reason reason, String asMark) {}

  public void addViolation(Reason reason) {
    addViolation(reason, reason.message());
  }

  /**
   * Adds a violation whose message shows personal data to the caller, with separate flag text that
   * does not.
   */
  public void addViolation(Reason reason, String asMark) {
    Violation violation = new Violation(reason, asMark);
    if (!against.contains(violation)) {
      against.add(violation);
    }
  }

  public void addViolation(Optional<Reason> reason) {
    reason.ifPresent(this::addViolation);
  }

  public void addViolation(List<Reason> reasons) {
    reasons.forEach(this::addViolation);
  }

  /**
   * Adds the violation of a requirement that {@linkplain Strictness#LENIENT lenient} clients do not
   * know. For them the event is accepted, and flagged as incomplete.
   *
   * @param gap what is missing, as a sentence without personal data
   */
  public void addNewRequirement(Reason reason, String gap) {
    if (strictness == Strictness.LENIENT) {
      flag(EntryFlag.Kind.GAP, reason, gap);
    } else {
      addViolation(reason);
    }
  }

  /**
   * Adds the violation of a requirement that refuses only an act, from {@link Strictness#STRICT}. A
   * report of the past, or an earlier client's act, takes effect with a flag.
   *
   * @param gap what is missing, as a sentence without personal data
   */
  public void addStrictRequirement(Reason reason, String gap) {
    if (basis == EntryBasis.REPORT) {
      flag(EntryFlag.Kind.NOTE, reason, gap);
    } else {
      addStrictRefusal(reason, gap);
    }
  }

  /**
   * The same for something that takes effect now, so that calling it a past event does not excuse
   * it.
   */
  public void addStrictRefusal(Reason reason, String gap) {
    addRefusal(Strictness.STRICT, reason, gap);
  }

  /** Adds the violation of a requirement that no released API version has. */
  public void addNewestRequirement(Reason reason, String gap) {
    addRequirement(Strictness.FULL, reason, gap);
  }

  /**
   * Adds the violation of a requirement that refuses only an act, from the level that introduced
   * it. A report of the past, or an earlier client's act, takes effect and is flagged as
   * incomplete.
   *
   * @param gap what is missing, as a sentence without personal data
   */
  public void addRequirement(Strictness since, Reason reason, String gap) {
    if (basis == EntryBasis.ACT) {
      addRefusal(since, reason, gap);
    } else {
      flag(EntryFlag.Kind.GAP, reason, gap);
    }
  }

  /**
   * The same for something that takes effect now, so that calling it a past event does not excuse
   * it.
   */
  public void addRefusal(Strictness since, Reason reason, String gap) {
    if (strictness.includes(since)) {
      addViolation(reason);
    } else {
      flag(EntryFlag.Kind.GAP, reason, gap);
    }
  }

  private void flag(EntryFlag.Kind kind, Reason reason, String text) {
    EntryFlag flag = new EntryFlag(kind, reason.rule().map(rule -> rule.id().value()), text);
    if (!marks.contains(flag)) {
      marks.add(flag);
    }
  }

  /** Whether a violation that nobody can override already concerns this field. */
  public boolean forbids(String field) {
    return against.stream()
        .map(Violation::reason)
        .anyMatch(
            reason ->
                reason.field().equals(Optional.of(field)) && level(reason) == Enforcement.REFUSE);
  }

  public void flagLate(Rule rule, String message) {
    marks.add(new EntryFlag(EntryFlag.Kind.LATE, Optional.of(rule.id().value()), message));
  }

  /** Flags late recording to which no rule's limit applies. */
  public void flagLate(String message) {
    marks.add(new EntryFlag(EntryFlag.Kind.LATE, Optional.empty(), message));
  }

  public void note(Optional<Rule> rule, String message) {
    marks.add(new EntryFlag(EntryFlag.Kind.NOTE, rule.map(r -> r.id().value()), message));
  }

  /**
   * Refuses an act that would not count, although its rule only warns. A report of the past, or a
   * released client's act, is recorded without effect.
   */
  public void refuseOrLeaveOwed(Reason reason, String message) {
    if (strictness.includes(Strictness.STRICT) && basis == EntryBasis.ACT) {
      addViolation(reason.withRule(reason.rule().orElseThrow().at(Enforcement.REFUSE)));
    }
    waits = true;
    flag(EntryFlag.Kind.BREACH, reason, message);
  }

  /** Makes the entry ineffective until it is confirmed. */
  public void waits(String message) {
    waits = true;
    note(Optional.empty(), message);
  }

  public void recordFinding(Rule rule, Finding finding) {
    criteria.put(rule.id().value(), finding);
  }

  /**
   * Returns the violations that refuse the event. A report is refused only on grounds of integrity,
   * input or authority; a reported breach of a rule is recorded and flagged.
   */
  public List<Reason> refusals(OverrideContext override) {
    return against.stream()
        .map(Violation::reason)
        .filter(r -> dispositionOf(r, override) == Disposition.REFUSED)
        .map(
            r -> level(r) == Enforcement.REFUSE_UNLESS_REASON ? withOverrideAdvice(r, override) : r)
        .toList();
  }

  /**
   * Adds how to override the rule, or makes the refusal final if the caller may not override it.
   */
  private static Reason withOverrideAdvice(Reason reason, OverrideContext override) {
    Optional<OverrideAuthority> others =
        reason.rule().filter(rule -> !override.canOverride(rule)).flatMap(Rule::setAside);
    return others.isEmpty()
        ? requestingReason(reason)
        : reason
            .withRule(reason.rule().orElseThrow().at(Enforcement.REFUSE))
            .withRemedy(
                reason.remedy().map(r -> r + " ").orElse("")
                    + "Only the "
                    + others.get().displayText()
                    + " can depart from this rule, and must give a reason. If they have,"
                    + " the business unit can record it as a past event with their name"
                    + " and reason.");
  }

  private static Reason requestingReason(Reason reason) {
    String otherwise = "To go ahead anyway, enter a reason. It will be saved in the history.";
    return reason.withRemedy(reason.remedy().map(r -> r + " " + otherwise).orElse(otherwise));
  }

  /** Returns the verdict to store, assuming that nothing refuses the event. */
  public Verdict verdict(OverrideContext override) {
    List<EntryFlag> all = new ArrayList<>(marks);
    boolean effective = true;
    for (Violation violation : against) {
      Reason reason = violation.reason();
      Disposition fate = dispositionOf(reason, override);
      effective &= fate != Disposition.BREACH;
      String message =
          violation.asMark()
              + (fate == Disposition.OVERRIDDEN ? reportedOverrideNote(reason, override) : "");
      all.add(new EntryFlag(fate.mark, reason.rule().map(r -> r.id().value()), message));
    }
    return new Verdict(effective && !waits, all, criteria);
  }

  /** Notes that an override by another person rests on the business unit's report. */
  private static String reportedOverrideNote(Reason reason, OverrideContext override) {
    return reason
        .rule()
        .flatMap(Rule::setAside)
        .filter(authority -> !authority.by(override.posts()))
        .map(
            authority ->
                " The business unit reports that the "
                    + authority.displayText()
                    + " agreed to depart from the rule.")
        .orElse("");
  }

  private enum Disposition {
    REFUSED(EntryFlag.Kind.NOTE),
    BREACH(EntryFlag.Kind.BREACH),
    OVERRIDDEN(EntryFlag.Kind.OVERRIDDEN),
    MARKED(EntryFlag.Kind.NOTE);

    private final EntryFlag.Kind mark;

    Disposition(EntryFlag.Kind mark) {
      this.mark = mark;
    }
  }

  private static Disposition dispositionOf(Reason reason, OverrideContext override) {
    if (reason.kind() != Reason.Kind.RULE) {
      return Disposition.REFUSED;
    }
    Enforcement level = level(reason);
    if (level.compareTo(Enforcement.WARN) >= 0) {
      return Disposition.MARKED;
    }
    if (level == Enforcement.REFUSE_UNLESS_REASON
        && override.hasReason()
        && override.canOverride(reason.rule().orElseThrow())) {
      return Disposition.OVERRIDDEN;
    }
    return override.basis() == EntryBasis.REPORT ? Disposition.BREACH : Disposition.REFUSED;
  }

  private static Enforcement level(Reason reason) {
    return reason.rule().map(Rule::level).orElse(Enforcement.REFUSE);
  }
}
