package org.candour.config.example;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.ActionAnswered;
import org.candour.domain.journal.ActionPlanEvent.ActionReported;
import org.candour.domain.journal.ActionPlanEvent.ImpactChecked;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.pathway.StepItems.ForEach;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.PlanRequirements;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.validation.Ruling;

/** Fills the lists of people, recommendations and actions that an example's steps depend on. */
record ExampleLists(ExampleActionRunner runner, ExampleAction action) {
  private static final Value INVENTED = new Value.Text("Invented.");

  /** Something that an example adds to a list. */
  enum Item {
    FAMILY_MEMBER,
    PRACTITIONER,
    PROMISE,
    SUBJECT,
    URGENT_CONCERN,
    RECOMMENDATION,
    ACTION,
    ACCEPTED_ACTION,
    COMPLETED_ACTION,
    IMPROVED_RESULT,
    UNCHANGED_RESULT,
    FINDING_OF_GOOD_PRACTICE;

    String keyword() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  private ExampleRun run() {
    return runner.run();
  }

  /** Adds an item, and anything that it needs first. */
  void add(Item item) {
    switch (item) {
      case FAMILY_MEMBER ->
          submit(
              new FamilyEvent.RelativeAdded(
                  Family.relativeId(count(FamilyEvent.RelativeAdded.class) + 1),
                  Map.of(FamilyFields.NAME, INVENTED)));
      case PRACTITIONER ->
          submit(
              new ContactEvent.ContactDetailsRecorded(
                  Contacts.nextPractitioner(run().caseFile().journal()),
                  Map.of(ContactFields.NAME, INVENTED)));
      case PROMISE ->
          submit(
              new ContactEvent.PromiseMade(
                  "promise-" + (count(ContactEvent.PromiseMade.class) + 1),
                  people(ForEach.FAMILY_MEMBER).get(0).id(),
                  run().today().plusWeeks(1),
                  Map.of(ContactFields.PROMISE, INVENTED)));
      case SUBJECT -> new ExampleAudit(runner, action).addSubject();
      case URGENT_CONCERN -> new ExampleAudit(runner, action).raiseConcern();
      case FINDING_OF_GOOD_PRACTICE -> findGoodPractice();
      case RECOMMENDATION -> recommend();
      case ACTION -> agreeAction();
      case ACCEPTED_ACTION ->
          submit(
              new ActionReported(
                  first(each -> each.acceptedAt().isEmpty()).orElseGet(this::agreeAction),
                  ActionReported.Progress.COMMITTED,
                  Map.of(ActionReported.TEXT, INVENTED)));
      case COMPLETED_ACTION -> completeAction();
      case IMPROVED_RESULT -> check(ImpactChecked.Result.IMPROVED);
      case UNCHANGED_RESULT -> check(ImpactChecked.Result.UNCHANGED);
    }
  }

  private void findGoodPractice() {
    String finding = new UUID(0, count(LearningEvent.FindingRecorded.class)).toString();
    submit(
        new LearningEvent.FindingRecorded(
            runner.review(action), finding, Map.of(LearningEvent.FINDING, INVENTED)));
    submit(
        new LearningEvent.FindingClassified(
            runner.review(action),
            finding,
            List.of(run().caseFile().frameworks().themes(run().today()).all().get(0).id()),
            true,
            false,
            false,
            List.of()));
  }

  /** Gives a step the plan that it agrees, unless the example leaves out a question it replaces. */
  void supplyPlan(Step step, String option, ExampleCommand.Answers answers) {
    if (!step.items().makesPlan()
        || !PlanRequirements.agrees(step, option)
        || !Collections.disjoint(step.items().replaced(), answers.without())) {
      return;
    }
    if (plan().recommendations().isEmpty()) {
      recommend();
    }
    if (step.items().fills(StepItems.Makes.ACTIONS) && plan().actions().isEmpty()) {
      agreeAction();
    }
  }

  /** Returns the records of a step for everyone on its list. */
  List<JournalEvent> contactAll(String review, Step step, ForEach list) {
    return people(list).stream()
        .map(
            person -> contact(review, step.id(), person.id(), ContactFields.DONE, Optional.empty()))
        .toList();
  }

  static JournalEvent contact(
      String review, String step, String member, String outcome, Optional<String> note) {
    Map<String, Value> answers =
        new HashMap<>(Map.of(ContactFields.OUTCOME, new Value.Choice(outcome)));
    note.ifPresent(text -> answers.put(ContactFields.NOTE, new Value.Text(text)));
    return new ContactEvent.ContactMade(review, step, member, answers);
  }

  /** Returns the people on a list, adding one if it is empty. */
  List<Contact> people(ForEach list) {
    if (listed(list).isEmpty()) {
      add(list == ForEach.PRACTITIONER ? Item.PRACTITIONER : Item.FAMILY_MEMBER);
    }
    return listed(list);
  }

  private List<Contact> listed(ForEach list) {
    return run().caseFile().contacts().in(list);
  }

  private void recommend() {
    submit(
        new Recommended(
            "recommendation-" + (count(Recommended.class) + 1),
            runner.review(action),
            Optional.empty(),
            Map.of(Recommended.TEXT, INVENTED, Recommended.HOW, INVENTED)));
  }

  private String agreeAction() {
    String id = "action-" + (count(ActionAgreed.class) + 1);
    submit(
        new ActionAgreed(
            id,
            runner.review(action),
            Optional.empty(),
            plan().unanswered().stream().findFirst().map(ActionPlan.Recommendation::recommendation),
            run().framework().agencies().keySet().iterator().next(),
            Optional.empty(),
            run().today().plusYears(1),
            Map.of(ActionAgreed.TEXT, INVENTED, ActionAgreed.MEASURE, INVENTED)));
    return id;
  }

  private String completeAction() {
    String id = first(each -> each.state().isOpen()).orElseGet(this::agreeAction);
    submit(
        new ActionReported(
            id, ActionReported.Progress.DONE, Map.of(ActionReported.TEXT, INVENTED)));
    submit(new ActionAnswered(id, true, Map.of()));
    return id;
  }

  private void check(ImpactChecked.Result result) {
    String id = first(ActionStatus::awaitsCheck).orElseGet(this::completeAction);
    submit(
        new ImpactChecked(id, result, Optional.empty(), Map.of(ImpactChecked.EVIDENCE, INVENTED)));
  }

  private Optional<String> first(Predicate<ActionStatus> wanted) {
    return plan().actions().stream().filter(wanted).findFirst().map(ActionStatus::action);
  }

  private ActionPlan plan() {
    return run().status().plan().ofReview(runner.review(action));
  }

  private long count(Class<? extends JournalEvent> kind) {
    return run().caseFile().journal().stream()
        .filter(entry -> kind.isInstance(entry.event()))
        .count();
  }

  void submit(JournalEvent event) {
    ExampleAction now =
        new ExampleAction(
            action.location(),
            action.at(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            action.review(),
            action.command());
    if (run().submit(now, run().businessUnitMember(), List.of(event))
        instanceof Ruling.Refused refused) {
      throw new InvalidExampleException(
          "An item could not be added: " + refused.reasons().get(0).message());
    }
  }
}
