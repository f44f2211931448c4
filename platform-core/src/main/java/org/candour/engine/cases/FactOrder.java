package org.candour.engine.cases;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.criteria.Criterion;
import org.candour.criteria.Criterion.AgeAt;
import org.candour.criteria.Facts;
import org.candour.criteria.Value;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.ruling.FactsAnswered;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.KnownEntry;
import org.candour.form.DayOrder;
import org.candour.framework.Framework;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.FactsRecorded;
import org.candour.pathway.CriteriaTest;
import org.candour.rule.Reason;

/**
 * Validates that the dates in a case's facts are consistent with each other, for example that death
 * does not precede birth.
 */
public final class FactOrder {
  private FactOrder() {}

  /** Returns the ordering constraints that a framework places on its date facts. */
  public static Stream<DayOrder> in(Framework framework) {
    return DayOrder.of(framework.facts(), ages(framework));
  }

  private static Stream<AgeAt> ages(Framework framework) {
    return framework.pathways().stream()
        .flatMap(
            type ->
                Stream.concat(
                    type.onlyWhen().stream(), type.tests().stream().map(CriteriaTest::criterion)))
        .flatMap(Criterion::ages);
  }

  static void judge(Happening what, CaseContext context, CaseFile caseFile, Judgement judgement) {
    Map<String, Value> said = said(what, context, caseFile);
    if (said.isEmpty()) {
      return;
    }
    Map<String, Value> all = new HashMap<>(context.assessment().facts().values());
    all.putAll(said);
    Facts facts = new Facts(all);
    in(context.framework())
        .filter(order -> said.keySet().stream().anyMatch(order::isOf))
        .filter(order -> order.isBroken(facts))
        .forEach(order -> against(order, said.keySet(), judgement));
  }

  private static void against(DayOrder order, Set<String> said, Judgement judgement) {
    if (order.certain()) {
      String field = said.contains(order.later().id()) ? order.later().id() : order.earlier().id();
      judgement.against(
          Reason.integrity(field, order.says())
              .toMend(
                  "Check both dates. Of one that is not certain, give the month and year, or the"
                      + " year."));
    } else {
      judgement.note(Optional.empty(), order.says() + " Check both dates.");
    }
  }

  /**
   * Returns the facts that the event records, or corrects where the corrected entry still supplies
   * the current value.
   */
  private static Map<String, Value> said(Happening what, CaseContext context, CaseFile caseFile) {
    if (what instanceof Corrected it) {
      return it.answers().containsKey(it.field()) && stands(it, context, caseFile)
          ? Map.of(it.field(), it.answers().get(it.field()))
          : Map.of();
    }
    return what instanceof FactsRecorded
        ? what.answers()
        : FactsAnswered.in(what, context.framework());
  }

  private static boolean stands(Corrected it, CaseContext context, CaseFile caseFile) {
    return context.framework().facts().containsKey(it.field())
        && KnownEntry.upTo(context.assessment().knownAt(), caseFile.journal()).stream()
            .filter(known -> known.stands() && !(known.what() instanceof Corrected))
            .filter(known -> known.what().answers().containsKey(it.field()))
            .reduce((earlier, later) -> later)
            .filter(last -> last.place() == it.place())
            .isPresent();
  }
}
