package org.candour.engine.ruling;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.criteria.Finding;
import org.candour.journal.Basis;
import org.candour.journal.Mark;
import org.candour.journal.Verdict;
import org.candour.rule.Enforcement;
import org.candour.rule.Reason;
import org.candour.rule.Rule;
import org.candour.rule.SetAside;

/**
 * Collects the violations and flags for one event, then derives the refusals or the verdict from
 * them.
 */
public final class Judgement {
  private final List<Against> against = new ArrayList<>();
  private final List<Mark> marks = new ArrayList<>();
  private final Map<String, Finding> criteria = new HashMap<>();
  private boolean waits;

  /** A violation, with the text of its flag. Flags stay in the journal permanently. */
  private record Against(Reason reason, String asMark) {}

  public void against(Reason reason) {
    against(reason, reason.says());
  }

  /**
   * Adds a violation whose message shows personal data to the caller, with separate flag text that
   * does not.
   */
  public void against(Reason reason, String asMark) {
    Against one = new Against(reason, asMark);
    if (!against.contains(one)) {
      against.add(one);
    }
  }

  public void against(Optional<Reason> reason) {
    reason.ifPresent(this::against);
  }

  public void against(List<Reason> reasons) {
    reasons.forEach(this::against);
  }

  public void late(Rule rule, String says) {
    marks.add(new Mark(Mark.Kind.LATE, Optional.of(rule.id().value()), says));
  }

  /** Flags late recording to which no rule's limit applies. */
  public void late(String says) {
    marks.add(new Mark(Mark.Kind.LATE, Optional.empty(), says));
  }

  public void note(Optional<Rule> rule, String says) {
    marks.add(new Mark(Mark.Kind.NOTE, rule.map(r -> r.id().value()), says));
  }

  /** Makes the entry ineffective until it is confirmed. */
  public void waits(String says) {
    waits = true;
    note(Optional.empty(), says);
  }

  public void found(Rule rule, Finding finding) {
    criteria.put(rule.id().value(), finding);
  }

  /**
   * Returns the violations that refuse the event. A report is refused only on grounds of integrity,
   * input or authority; a reported breach of a rule is recorded and flagged.
   */
  public List<Reason> refusals(Asking asking) {
    return against.stream()
        .map(Against::reason)
        .filter(r -> fate(r, asking) == Fate.REFUSED)
        .map(r -> level(r) == Enforcement.REFUSE_UNLESS_REASON ? past(r, asking) : r)
        .toList();
  }

  /**
   * Adds how to override the rule, or makes the refusal final if the caller may not override it.
   */
  private static Reason past(Reason reason, Asking asking) {
    Optional<SetAside> others =
        reason.rule().filter(rule -> !asking.mayGoPast(rule)).flatMap(Rule::setAside);
    return others.isEmpty()
        ? askingWhy(reason)
        : reason
            .restingOn(reason.rule().orElseThrow().at(Enforcement.REFUSE))
            .toMend(
                reason.remedy().map(r -> r + " ").orElse("")
                    + "Only the "
                    + others.get().words()
                    + " may go past this rule, with a reason. If they have, the business unit"
                    + " records it as a report that says so and why.");
  }

  private static Reason askingWhy(Reason reason) {
    String otherwise = "If it has to be so, give the reason. It is recorded with the entry.";
    return reason.toMend(reason.remedy().map(r -> r + " " + otherwise).orElse(otherwise));
  }

  /** Returns the verdict to store, assuming that nothing refuses the event. */
  public Verdict verdict(Asking asking) {
    List<Mark> all = new ArrayList<>(marks);
    boolean effective = true;
    for (Against one : against) {
      Reason reason = one.reason();
      Fate fate = fate(reason, asking);
      effective &= fate != Fate.BREACH;
      String says = one.asMark() + (fate == Fate.OVERRIDDEN ? told(reason, asking) : "");
      all.add(new Mark(fate.mark, reason.rule().map(r -> r.id().value()), says));
    }
    return new Verdict(effective && !waits, all, criteria);
  }

  /** Notes that an override by another person rests on the business unit's report. */
  private static String told(Reason reason, Asking asking) {
    return reason
        .rule()
        .flatMap(Rule::setAside)
        .filter(who -> !who.by(asking.posts()))
        .map(who -> " The business unit reports that the " + who.words() + " set the rule aside.")
        .orElse("");
  }

  private enum Fate {
    REFUSED(Mark.Kind.NOTE),
    BREACH(Mark.Kind.BREACH),
    OVERRIDDEN(Mark.Kind.OVERRIDDEN),
    MARKED(Mark.Kind.NOTE);

    private final Mark.Kind mark;

    Fate(Mark.Kind mark) {
      this.mark = mark;
    }
  }

  private static Fate fate(Reason reason, Asking asking) {
    if (reason.kind() != Reason.Kind.RULE) {
      return Fate.REFUSED;
    }
    Enforcement level = level(reason);
    if (level.compareTo(Enforcement.WARN) >= 0) {
      return Fate.MARKED;
    }
    if (level == Enforcement.REFUSE_UNLESS_REASON
        && asking.saysWhy()
        && asking.mayGoPast(reason.rule().orElseThrow())) {
      return Fate.OVERRIDDEN;
    }
    return asking.basis() == Basis.REPORT ? Fate.BREACH : Fate.REFUSED;
  }

  private static Enforcement level(Reason reason) {
    return reason.rule().map(Rule::level).orElse(Enforcement.REFUSE);
  }
}
