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
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.reporting.late.LateCounts;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.application.reviews.actions.ActionView;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Register;
import org.candour.domain.time.DueDates;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.OutsideSendBack;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.tasks.Task;

/** Compares every place that names late work with the tally of what was neglected. */
final class LatenessChecks {
  private static final DateTimeFormatter IN_PAPER =
      DateTimeFormatter.ofPattern("d MMM uuuu", Locale.ENGLISH);

  /** These lapse or can be skipped, apart from a challenge, which is listed at once. */
  private static final Set<Task.Kind> NOT_OWED =
      Set.of(Task.Kind.SEND_PACK, Task.Kind.COMMENT, Task.Kind.ANSWER_CHALLENGE);

  private static final String INCOMPLETE =
      " This copy may be incomplete, because at least one case is closed to the person who made"
          + " this copy. Ask the business unit for the full list.";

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
    world.tally().cases().forEach(reference -> tasks(list, CaseState.read(world, reference)));
    actions(list);
    nothingSlipsAway(list);
    same(
        "Home",
        List.of(
            world
                .casework()
                .home()
                .today(manager, false)
                .orElseThrow()
                .late()
                .orElseThrow()
                .headline()),
        List.of(LateCounts.of(list.items()).headline()));
    paper(manager, list);
    new Readers(world).scrutineer().ifPresent(reader -> paper(reader, list));
  }

  private void reviews(LateList list) {
    List<String> expected = neglect.overdueCases();
    List<LateItem> listed = list.ofKind(LateItem.Kind.REVIEW);
    same(
        "Overdue reviews",
        listed.stream()
            .filter(LatenessChecks::isOverdue)
            .map(LateItem::reference)
            .distinct()
            .toList(),
        Stream.concat(expected.stream(), neglect.unreviewedDelays()).distinct().toList());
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

  /**
   * Each step that is overdue, or has waited too long, is listed under the owner that the policy
   * names.
   */
  private void tasks(LateList list, CaseState state) {
    List<LateItem.Line> listed =
        list.ofKind(LateItem.Kind.REVIEW).stream()
            .filter(item -> item.reference().equals(state.reference()))
            .flatMap(item -> item.tasks().stream())
            .toList();
    Set<List<Object>> overdue = new HashSet<>();
    for (ReviewStatus review : state.assessment().all()) {
      for (StepStatus step : review.steps()) {
        if (state.assessment().concernsOtherCases(review, step)) {
          continue;
        }
        step.due().stream()
            .filter(due -> !due.target() && due.state() == StepDeadline.State.OVERDUE)
            .forEach(due -> overdue.add(taskAndOwner(review, step, due)));
      }
    }
    neglect
        .unreviewedDelays()
        .filter(state.reference()::equals)
        .forEach(
            any ->
                overdue.add(
                    List.of(
                        "Review the delay",
                        plain(world.framework().localTerms().get("business unit")))));
    same(
        "Overdue tasks of " + state.reference(),
        listed.stream()
            .filter(task -> task.standing() == Task.Standing.OVERDUE)
            .map(task -> List.of(task.name(), plain(task.owner())))
            .distinct()
            .toList(),
        overdue);
    same(
        "Since when undated tasks have waited in " + state.reference(),
        listed.stream()
            .filter(task -> task.standing() == Task.Standing.WAITING)
            .map(task -> task.first().orElseThrow())
            .distinct()
            .toList(),
        state.tasks().stream()
            .filter(task -> task.dueBefore().isEmpty() && !NOT_OWED.contains(task.kind()))
            .filter(task -> !requestsDatedReturns(task, state))
            .filter(
                task ->
                    state
                        .assessment()
                        .review(task.review())
                        .flatMap(review -> OutsideSendBack.awaiting(review, task.step()))
                        .isEmpty())
            .map(task -> task.timing().since())
            .filter(since -> since.plusMonths(3).isBefore(list.day()))
            .distinct()
            .toList());
  }

  /** Returns are the business unit's work until it has asked for them. */
  private List<Object> taskAndOwner(ReviewStatus review, StepStatus step, StepDeadline due) {
    boolean unasked =
        step.agencies().isEmpty()
            || step.state() == StepStatus.State.WAITS
            || review.openRequestFor(due.step()).isPresent();
    if (unasked && review.type().asksForReturn(step.step())) {
      return List.of("Request agency returns", plain(world.framework().businessUnitName()));
    }
    String owner = due.agency().map(this::policyName).orElse(step.step().owner().name());
    return List.of(due.stepName(), plain(owner));
  }

  /** Such a task is listed by the date of its returns. */
  private static boolean requestsDatedReturns(Task task, CaseState state) {
    return task.kind() == Task.Kind.REQUEST_RETURNS
        && state.assessment().review(task.review()).stream()
            .flatMap(
                review ->
                    review.step(task.step()).stream()
                        .filter(step -> review.type().asksForReturn(step.step())))
            .flatMap(step -> step.due().stream())
            .anyMatch(due -> due.dueBefore().isPresent());
  }

  private String policyName(String agency) {
    return register().agencyName(register().agency(agency).flatMap(Agency::parent).orElse(agency));
  }

  private Register register() {
    return world.casework().partnerships().caller(manager).orElseThrow().framework().register();
  }

  private static String plain(String owner) {
    return owner.toLowerCase(Locale.UK).replaceFirst("^the ", "");
  }

  private void actions(LateList list) {
    LocalDate today = list.day();
    same(
        "Late actions",
        list.ofKind(LateItem.Kind.ACTION).stream()
            .map(
                item ->
                    List.of(
                        item.id(),
                        item.dates().orElseThrow().first(),
                        item.standing(),
                        item.lead().owner()))
            .toList(),
        neglect.actions().stream()
            .flatMap(
                action ->
                    action
                        .standing(today)
                        .map(
                            standing ->
                                List.of(
                                    action.id,
                                    action.first,
                                    standing,
                                    register().agencyName(action.agency)))
                        .stream())
            .toList());
    List<String> overdue =
        neglect.actions().stream()
            .filter(action -> !action.reference.isEmpty())
            .filter(
                action ->
                    action
                        .standing(today)
                        .filter(
                            Set.of(Task.Standing.OVERDUE, Task.Standing.AWAITING_SIGN_OFF)
                                ::contains)
                        .isPresent())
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

  /** A review's row can move to another of its tasks. */
  private void nothingSlipsAway(LateList list) {
    for (LateItem item : list.items()) {
      String work =
          String.join(" ", item.reference(), item.id(), item.lead().name(), item.lead().owner());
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

  /** A reader's copy leaves out only the cases in which they have a conflict, and says so. */
  private void paper(TenantUser reader, LateList whole) {
    List<String> closed =
        world.tally().cases().stream()
            .filter(reference -> world.cast().hasConflict(reader.person(), reference))
            .toList();
    LateList list =
        new LateList(
            whole.day(),
            whole.droppedSince(),
            whole.items().stream().filter(item -> !closed.contains(item.reference())).toList(),
            whole.moreDropped());
    String note = (list.counts().remainder() + (closed.isEmpty() ? "" : INCOMPLETE)).strip();
    List<Passage> paper =
        world
            .casework()
            .boardOverview()
            .paper(reader, Optional.empty(), false)
            .orElseThrow()
            .passages();
    same(
        "The opening of the paper for " + reader.person(),
        PlainPassages.texts(paper.get(0)).filter(text -> !text.equals("The position")).toList(),
        Stream.of(list.counts().headline() + ".", note).filter(text -> !text.isEmpty()).toList());

    List<Passage.Labelled.Row> urgent =
        paper.stream()
            .filter(Passage.Labelled.class::isInstance)
            .flatMap(part -> ((Passage.Labelled) part).rows().stream())
            .filter(Passage.Labelled.Row::urgent)
            .toList();
    same(
        "The overdue work that is missing from the paper for " + reader.person(),
        List.of(),
        list.items().stream()
            .filter(LatenessChecks::isOverdue)
            .filter(item -> urgent.stream().noneMatch(row -> isAbout(row, item)))
            .toList());
  }

  /** Actions share their owner's row. A decision's row has no reference in its margin. */
  private static boolean isAbout(Passage.Labelled.Row row, LateItem item) {
    Passage.RunIn sentence = (Passage.RunIn) row.passages().get(0);
    if (item.kind() == LateItem.Kind.ACTION) {
      return sentence
          .before()
          .strip()
          .matches("(?i)\\d+ actions? owned by " + Pattern.quote(item.lead().owner()));
    }
    return sentence.bold().contains(item.lead().name())
        || row.note().equals("Was due " + IN_PAPER.format(item.lead().first().orElseThrow()));
  }

  private static boolean isOverdue(LateItem item) {
    return item.standing() == Task.Standing.OVERDUE;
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
