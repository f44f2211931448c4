package org.candour.web.reviews.contacts;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.validation.KnownEntry;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.DueLabel;
import org.candour.web.common.Urls;
import org.candour.web.common.form.AnswerLine;

/**
 * View model of one family member or practitioner.
 *
 * @param url the page's URL; its forms are below it
 * @param warnings what to know before making contact
 * @param suspected the answer on whether they are suspected of causing the harm
 * @param relationshipUrl where to say whose relative they are; empty if the user cannot
 */
public record ContactPage(
    CaseHeader head,
    String name,
    String description,
    String url,
    String listUrl,
    boolean editable,
    boolean practitioner,
    List<String> warnings,
    List<AnswerLine> details,
    List<StepLine> steps,
    List<PromiseLine> promises,
    boolean suspect,
    String suspected,
    LetterLinks letters,
    boolean needsRelationship,
    String relationshipUrl,
    List<LogLine> log) {

  /**
   * One step for this person.
   *
   * @param url where to record it; empty if it cannot be recorded
   */
  public record StepLine(String name, DueLabel tag, String url) {}

  /** One contact that was recorded. */
  public record LogLine(String title, String when, String note) {}

  static ContactPage of(ContactsView view, Contact person) {
    String url = ContactUrls.person(view, person.id());
    List<String> warnings = new ArrayList<>();
    if (person.doNotContact()) {
      warnings.add("Do not contact this person.");
    }
    person.detail(ContactFields.SAFETY_WARNING).ifPresent(warnings::add);
    return new ContactPage(
        CaseHeader.of(view.caseView(), "/contacts").withoutGuidance(),
        person.name(),
        person.description(),
        url,
        ContactUrls.list(view),
        view.isEditable(),
        person.isPractitioner(),
        warnings,
        person.fields().stream()
            .filter(
                field ->
                    !Set.of(
                            ContactFields.NAME,
                            ContactFields.SAFETY_WARNING,
                            FamilyFields.HIDE_ADDRESS)
                        .contains(field.id()))
            .flatMap(
                field ->
                    person
                        .detail(field.id())
                        .map(text -> new AnswerLine(field.label(), text))
                        .stream())
            .toList(),
        view.stepsFor(person).stream().map(step -> line(view, person, step)).toList(),
        PromiseLine.of(view, promise -> promise.member().equals(person.id())),
        view.isSuspect(person),
        SuspicionForm.label(view.suspicion(person)),
        LetterLinks.of(view, person),
        view.needsRelationship(person),
        view.canManage()
            ? CaseHeader.url(view.caseView()) + Urls.of("family", "members", person.id())
            : "",
        view.log(person).stream().map(known -> line(view, known)).toList());
  }

  private static DueLabel outstanding(
      ContactsView view, Contact person, ContactsView.StepProgress step) {
    if (!step.progress().isOwed(person)) {
      return DueLabel.plain(person.isIncluded() ? "Not needed" : "Not started");
    }
    if (step.status().state() == StepStatus.State.WAITS) {
      return DueLabel.plain("Cannot start yet");
    }
    return switch (OwedContact.to(view, person)) {
      case CONTACT -> DueLabel.plain("Owed");
      case REASON -> DueLabel.plain("Reason needed");
      case DECISION -> DueLabel.plain(OwedContact.DECIDE);
      case PAUSED -> DueLabel.plain("Paused");
    };
  }

  private static StepLine line(ContactsView view, Contact person, ContactsView.StepProgress step) {
    return new StepLine(
        ContactsPage.stepName(view, step),
        step.progress()
            .latest(person.id())
            .map(
                known ->
                    DueLabel.done(
                        outcome(known) + ", " + LondonTime.format(known.happened().day())))
            .orElseGet(() -> outstanding(view, person, step)),
        view.isEditable() && !person.isLeftOut() ? ContactUrls.step(view, person, step) : "");
  }

  private static LogLine line(ContactsView view, KnownEntry known) {
    String title =
        ReviewStepKey.from(known.event())
            .flatMap(key -> view.caseView().assessment().stepDefinition(key.review(), key.step()))
            .map(step -> step.taskName() + ": " + outcome(known).toLowerCase(Locale.UK))
            .orElse("Call, visit or letter");
    return new LogLine(
        title,
        known.happened().displayText()
            + ", recorded by "
            + view.name(known.entry().metadata().by().person()),
        Optional.ofNullable(known.event().answers().get(ContactFields.NOTE))
            .map(Value::displayText)
            .orElse(""));
  }

  private static String outcome(KnownEntry known) {
    return ContactFields.OUTCOME_FIELD.displayText(
        known.event().answers().getOrDefault(ContactFields.OUTCOME, new Value.NotKnown()));
  }
}
