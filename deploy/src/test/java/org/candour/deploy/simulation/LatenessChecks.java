package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.application.reviews.actions.ActionView;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.time.DueDates;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.StepDeadline;

/** Compares every place that names late work with the tally of what was neglected. */
final class LatenessChecks {
  private static final DateTimeFormatter IN_PAPER =
      DateTimeFormatter.ofPattern("d MMM uuuu", Locale.ENGLISH);

  private final World world;
  private final Neglect neglect;
  private final TenantUser manager;

  private final Map<String, LocalDate> firstDue = new HashMap<>();
  private final Set<String> missedDuties = new HashSet<>();
  private final List<String> differences = new ArrayList<>();
  private String after = "";

  LatenessChecks(World world, Neglect neglect) {
    this.world = world;
    this.neglect = neglect;
    manager = world.cast().manager();
  }

  List<String> differences() {
    return differences;
  }

  void check(String after) {
    this.after = after;
    LateList list = world.casework().late().list(manager).orElseThrow();
    reviews(list);
    actions(list);
    nothingSlipsAway(list);
    same(
        "Home",
        List.of(world.casework().home().today(manager, false).orElseThrow().late().orElseThrow()),
        List.of(list.counts()));
    paper(manager, list);
    new Readers(world).scrutineer().ifPresent(reader -> paper(reader, list));
  }

  private void reviews(LateList list) {
    List<String> expected = neglect.overdueCases();
    List<LateItem> listed = list.ofKind(LateItem.Kind.REVIEW);
    same(
        "Overdue reviews",
        listed.stream().filter(LatenessChecks::isOverdue).map(LateItem::reference).toList(),
        expected);
    same(
        "Delayed reviews",
        listed.stream()
            .filter(item -> item.statusText().contains("inquest"))
            .map(LateItem::reference)
            .toList(),
        neglect.delayed());
    same(
        "The cases",
        world.tally().cases().stream()
            .filter(
                reference ->
                    neglect
                        .deadlines(reference)
                        .anyMatch(due -> due.state() == StepDeadline.State.OVERDUE))
            .toList(),
        expected);
    same(
        "The list of cases",
        world.casework().lists().cases(manager, "", 1).rows().stream()
            .filter(row -> row.overdueFrom().isPresent())
            .map(ListRows.CaseRow::reference)
            .toList(),
        expected);
  }

  private void actions(LateList list) {
    LocalDate today = list.day();
    same(
        "Late actions",
        list.ofKind(LateItem.Kind.ACTION).stream()
            .map(item -> List.of(item.id(), item.dates().orElseThrow().first(), item.standing()))
            .toList(),
        neglect.actions().stream()
            .flatMap(
                action ->
                    action
                        .standing(today)
                        .map(standing -> List.of(action.id, action.first, standing))
                        .stream())
            .toList());
    List<String> overdue =
        neglect.actions().stream()
            .filter(action -> action.standing(today).equals(Optional.of(LateItem.Standing.OVERDUE)))
            .map(action -> action.id)
            .toList();
    same(
        "The list of actions",
        world
            .casework()
            .actions()
            .listAll(
                manager,
                new ActionSearchCriteria("", "", ActionSearchCriteria.ProgressFilter.OVERDUE, ""))
            .stream()
            .map(view -> view.action().action())
            .toList(),
        overdue);
    same(
        "The cases' actions",
        world.tally().cases().stream()
            .flatMap(reference -> world.casework().actions().ofCase(manager, reference).stream())
            .map(ActionView::action)
            .filter(action -> action.isOverdue(today))
            .map(ActionStatus::action)
            .toList(),
        overdue);
  }

  /** A review's row can move to another of its deadlines, which its title then names. */
  private void nothingSlipsAway(LateList list) {
    for (LateItem item : list.items()) {
      String work = String.join(" ", item.reference(), item.id(), item.title());
      item.dates()
          .map(DueDates::first)
          .ifPresent(
              first ->
                  same(
                      "First due date of " + work,
                      List.of(first),
                      List.of(
                          firstDue.merge(
                              work, first, BinaryOperator.minBy(Comparator.naturalOrder())))));
    }
    List<String> duties =
        list.ofKind(LateItem.Kind.RECURRING_TASK).stream().map(LateItem::id).toList();
    missedDuties.addAll(duties);
    same("Recurring tasks", duties, missedDuties);
  }

  private void paper(TenantUser reader, LateList list) {
    List<Passage> paper =
        world
            .casework()
            .boardOverview()
            .paper(reader, Optional.empty(), false)
            .orElseThrow()
            .passages();
    same(
        "The opening of the paper for " + reader.person(),
        paper.subList(0, 1),
        List.of(new Passage.Verdict(list.counts().headline() + ".", list.counts().remainder())));
    same(
        "The paper for " + reader.person(),
        paper.stream()
            .filter(Passage.StatusTable.class::isInstance)
            .flatMap(table -> ((Passage.StatusTable) table).groups().stream())
            .flatMap(group -> group.rows().stream())
            .map(
                row ->
                    List.of(
                        row.source().isEmpty() ? row.title() : row.source(),
                        row.date(),
                        row.urgent()))
            .toList(),
        list.items().stream()
            .map(
                item ->
                    List.of(
                        item.reference().isEmpty() ? item.title() : item.reference(),
                        item.dates().map(dates -> IN_PAPER.format(dates.first())).orElse("Not set"),
                        isOverdue(item)))
            .toList());
  }

  private static boolean isOverdue(LateItem item) {
    return item.standing() == LateItem.Standing.OVERDUE;
  }

  private void same(String place, Collection<?> shown, Collection<?> expected) {
    List<Object> extra = new ArrayList<>(shown);
    List<Object> missing = new ArrayList<>(expected);
    expected.forEach(extra::remove);
    shown.forEach(missing::remove);
    if (!extra.isEmpty() || !missing.isEmpty()) {
      differences.add(
          "%s after %s, %s: has %s, lacks %s"
              .formatted(world.clock().today(), after, place, extra, missing));
    }
  }
}
