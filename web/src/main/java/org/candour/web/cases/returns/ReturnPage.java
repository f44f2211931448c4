package org.candour.web.cases.returns;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.returns.ReceivedReturn;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.cases.returns.ReturnView.Saved;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.pathway.DefaultReturnQuestion;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.validation.Journal;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.DueLabel;
import org.candour.web.cases.RequestOptions;
import org.candour.web.cases.family.PeopleConcerned;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.common.form.Question.Pick;
import org.candour.web.common.savedforms.UnsentDrafts;
import org.candour.web.reviews.documents.StepDocuments;

/**
 * View model of the page on which an agency writes its return.
 *
 * @param approval the manager approval needed before sending
 * @param files the agency's attachments
 * @param sent what was sent; empty until then
 * @param withdrawable whether it can still be withdrawn
 * @param received the return as sent; at most one
 * @param restricted the questions whose answers are restricted
 */
public record ReturnPage(
    Request request,
    Links links,
    Draft draft,
    ManagerApprovalPanel approval,
    List<FileLine> files,
    StepDocuments documents,
    String sent,
    boolean withdrawable,
    List<ReturnCard> received,
    RequestOptions options,
    List<String> restricted) {

  /**
   * What the agency has been asked for.
   *
   * @param task the name of the task; empty if it is a return
   * @param subject the name and date of birth of the person that the request is about
   * @param people whom to search for, as far as the user may see; none if it is not a return
   * @param coversFamily whether any of those people is not a subject of the case
   * @param readers who will be able to read the return
   * @param introduced whether the user comes from the page of the request, which need not be
   *     repeated
   * @param due the deadlines and the period to cover, as text; lateness is stated but blocks
   *     nothing
   * @param message the business unit's covering message; empty if there is none
   */
  public record Request(
      String reference,
      String task,
      String subject,
      List<PeopleConcerned.Person> people,
      boolean coversFamily,
      List<String> readers,
      boolean introduced,
      String agency,
      List<String> due,
      List<String> guidance,
      String message) {}

  /** Where the page leads. */
  public record Links(String action, String back, String history) {}

  /**
   * The questions, with the answers so far.
   *
   * @param unanswered the blank questions to confirm before sending; empty until Send is pressed
   * @param nilReturns the answers that need no details
   * @param options the options to choose from when sending; empty if there is only one
   * @param chronology the requested chronology and its progress; empty if none is requested
   * @param saved who last saved it, and when; empty until it is saved
   * @param unsent the pages of the return on which the user has typed something without adding it
   */
  public record Draft(
      List<String> unanswered,
      List<Option> nilReturns,
      List<Pick> options,
      List<Section> sections,
      List<ChronologyLine> chronology,
      String chronologySeen,
      String shown,
      String saved,
      List<Link> unsent) {

    /** Returns whether any question is shown under this option. */
    public boolean hasQuestionsFor(String option) {
      return sections.stream().anyMatch(section -> section.option().equals(option))
          || chronology.stream().anyMatch(line -> line.option().equals(option));
    }
  }

  /**
   * A group of questions.
   *
   * @param option the only option that they apply to, under which they are shown; otherwise empty
   * @param heading the options that they apply to; empty if they apply to all
   */
  public record Section(String option, String heading, List<Question> questions) {}

  /**
   * A requested chronology.
   *
   * @param option the only option that it applies to; otherwise empty
   * @param heading the options that it applies to; empty if it applies to all
   * @param message how much has been entered
   */
  public record ChronologyLine(
      String option, String heading, String label, String hint, String message, String error) {}

  /**
   * An attachment.
   *
   * @param removeUrl the URL at which its uploader can withdraw it; empty for other users
   * @param document the document whose card shows it; empty if it is listed with the other files
   */
  public record FileLine(String name, String href, String by, String removeUrl, String document) {}

  /** Returns the files that a document's card shows or, for an empty id, all the others. */
  public List<FileLine> filesOf(String document) {
    return files.stream().filter(file -> file.document().equals(document)).toList();
  }

  /** Returns whether the agency has attached a document, and so has something to report. */
  public boolean hasDocument() {
    return documents.uploads().stream().anyMatch(upload -> !upload.attached().isEmpty());
  }

  /** Builds the page with one page of a long chronology that has been sent. */
  static ReturnPage of(
      ReturnView view,
      List<FileView> files,
      UnsentDrafts unsent,
      FormData formData,
      List<FieldError> errors,
      Instant now,
      int page) {
    ReturnLocator locator = view.locator();
    String address = CaseHeader.url(view.inCase().caller(), locator.reference());

    StepDocuments documents =
        StepDocuments.of(
            view.inCase(),
            locator.review(),
            locator.step(),
            List.of(locator.agency()),
            url(view),
            errors);
    return new ReturnPage(
        request(view, now),
        new Links(url(view), address, address + "/history"),
        draft(new ReturnForm(view, formData), unsent, errors),
        ManagerApprovalPanel.of(view),
        files.stream().map(file -> fileLine(view, file, address, documents)).toList(),
        documents,
        view.sent().map(sent -> sent(view, sent)).orElse(""),
        view.canWithdraw(),
        ReceivedReturn.of(view.inCase(), view.agencyReturn(), files)
            .map(received -> ReturnCard.of(received, url(view), page))
            .stream()
            .toList(),
        RequestOptions.of(view),
        restricted(view));
  }

  private static List<String> restricted(ReturnView view) {
    Set<String> ids =
        RestrictedContent.on(view.agencyReturn(), Journal.of(view.inCase().history()))
            .map(ReturnEvent.ReturnRestricted::ownQuestions)
            .orElse(Set.of());
    return view.agencyReturn().restrictableQuestions().stream()
        .filter(field -> ids.contains(field.id()))
        .map(Field::label)
        .toList();
  }

  private static Request request(ReturnView view, Instant now) {
    return new Request(
        view.inCase().reference(),
        view.isReturn() ? "" : view.duty().taskName(),
        view.inCase().family().describeSubjects(),
        view.isReturn() ? PeopleConcerned.of(view.inCase()).everyone() : List.of(),
        view.isReturn() && !view.inCase().family().nonSubjects().isEmpty(),
        view.readers(),
        view.inCase().isLimited() && view.isReturn() && view.agencyReturn().status().isOwed(),
        view.agencyName(),
        Stream.concat(
                dueDates(view, now).stream(),
                Stream.of(view.period().instruction()).filter(text -> !text.isEmpty()))
            .toList(),
        view.duty().labels().guidance(),
        view.text().orElse(""));
  }

  private static Draft draft(ReturnForm form, UnsentDrafts unsent, List<FieldError> errors) {
    ReturnView view = form.view();
    boolean sending = form.formData().is("do", "send") && errors.isEmpty();
    return new Draft(
        sending ? form.blankExpectedQuestions() : List.of(),
        view.duty().answers().stream().filter(form::isNilReturn).toList(),
        options(form),
        sections(form, errors),
        DraftChronology.of(view).map(draft -> chronology(draft, form, errors)).stream().toList(),
        DraftChronology.seenVersion(view),
        form.edits().shown(),
        saved(view),
        unsent.pages());
  }

  private static List<Pick> options(ReturnForm form) {
    if (form.options().size() < 2) {
      return List.of();
    }
    String selected = form.option().orElse("");
    return form.options().stream()
        .map(option -> new Pick(option.id(), option.label(), option.id().equals(selected)))
        .toList();
  }

  private static FileLine fileLine(
      ReturnView view, FileView file, String address, StepDocuments documents) {
    String href = file.state() == FileView.State.OPENS ? address + Urls.of("files", file.id()) : "";
    String document =
        view.inCase().history().stream()
            .filter(entry -> entry.sequence() == file.sequence())
            .flatMap(
                entry ->
                    entry.event() instanceof FileEvent.FileAttached attached
                        ? attached.document().stream()
                        : Stream.empty())
            .map(FileEvent.VersionOf::id)
            .filter(id -> documents.uploads().stream().anyMatch(card -> card.document().equals(id)))
            .findFirst()
            .orElse("");
    return new FileLine(file.name(), href, file.by(), withdrawUrl(view, file, address), document);
  }

  private static String withdrawUrl(ReturnView view, FileView file, String address) {
    boolean own =
        view.inCase().history().stream()
            .filter(entry -> entry.sequence() == file.sequence())
            .anyMatch(
                entry ->
                    entry.metadata().by().person().equals(view.inCase().caller().user().person()));
    return own ? address + "/history/" + file.sequence() + "/correct?field=withdrawn" : "";
  }

  /** Returns the URL of an agency's return. */
  static String url(ReturnView view) {
    return CaseHeader.stepsUrl(
            CaseHeader.url(view.inCase().caller(), view.locator().reference()),
            view.locator().review())
        + Urls.of(view.locator().step(), "return", view.locator().agency());
  }

  /** Returns the URL for attaching files to the return. */
  static String filesUrl(ReturnView view) {
    ReturnLocator locator = view.locator();
    return CaseHeader.url(view.inCase().caller(), locator.reference())
        + "/files?to="
        + Urls.encode(locator.review() + "/" + locator.step() + "/" + locator.agency())
        + "#attach";
  }

  /** A deadline without a date is mentioned only if no other has one. */
  private static List<String> dueDates(ReturnView view, Instant now) {
    List<StepDeadline> deadlines =
        view.status().due().stream()
            .filter(due -> due.state() != StepDeadline.State.MISSED)
            .toList();
    boolean anyDated = deadlines.stream().anyMatch(due -> due.day().isPresent());
    Optional<DueLabel> needed =
        anyDated || !view.agencyReturn().status().isOwed()
            ? Optional.empty()
            : DueLabel.needed(view.inCase(), view.agencyReturn().review(), view.duty().id());
    if (needed.isPresent()) {
      return List.of(needed.get().text() + ".");
    }
    return deadlines.stream()
        .filter(due -> !anyDated || due.day().isPresent())
        .map(due -> due(due, now))
        .distinct()
        .toList();
  }

  private static String due(StepDeadline due, Instant now) {
    if (due.day().isEmpty()) {
      return "No due date has been set. Please send it as soon as you can.";
    }
    String day = LondonTime.format(due.day().get());
    return due.late(now)
        .map(late -> "It was due on " + day + " and is " + late + " overdue. Please send it now.")
        .orElse("Due by " + day + ".");
  }

  private static String saved(ReturnView view) {
    return view.saved().stream()
        .max(Comparator.comparing(Saved::at))
        .map(last -> "Last saved by " + last.by() + " on " + LondonTime.format(last.at()) + ".")
        .orElse("");
  }

  private static String sent(ReturnView view, ReturnView.Sent sent) {
    boolean chosen =
        view.status().step() instanceof Step.Obligation duty && !duty.answers().isEmpty();
    return (chosen ? "“" + sent.answer() + "”" : "The return")
        + " was sent by "
        + sent.by()
        + " on "
        + sent.when().displayText()
        + "."
        + (view.agencyReturn().hasFoundInformation(Journal.of(view.inCase().history()))
            ? " The agency then found information."
            : "")
        + sent.read()
            .map(at -> " The decision-makers first read it on " + LondonTime.format(at) + ".")
            .orElse("");
  }

  /** Groups the questions by option, starting with those that apply to all options. */
  private static List<Section> sections(ReturnForm form, List<FieldError> errors) {
    FormData shown = form.edits().forRedisplay();
    Map<Set<String>, List<Question>> byOption = new LinkedHashMap<>();
    byOption.put(Set.of(), new ArrayList<>());
    for (PathwayQuestion question : form.view().questions()) {
      if (!form.fields().contains(question.field())) {
        continue;
      }
      Set<String> only = form.options().size() < 2 ? Set.of() : question.onlyFor();
      byOption
          .computeIfAbsent(only, none -> new ArrayList<>())
          .add(
              question(question, form.view().isReturn(), shown, errors)
                  .titled(form.view().entryTitles(question)));
    }
    return byOption.entrySet().stream()
        .filter(group -> !group.getValue().isEmpty())
        .map(
            group ->
                new Section(
                    soleOption(group.getKey(), form),
                    heading(group.getKey(), form.options()),
                    group.getValue()))
        .toList();
  }

  /** A required question is marked as such, without the rule that requires it. */
  private static Question question(
      PathwayQuestion pathwayQuestion, boolean isReturn, FormData form, List<FieldError> errors) {
    Question question =
        Question.of(
            FormAnswers.ANSWER + pathwayQuestion.field().id(),
            isReturn
                ? pathwayQuestion.field()
                : DefaultReturnQuestion.forTask(pathwayQuestion.field()),
            Optional.empty(),
            Question.offersNotKnown(pathwayQuestion),
            form,
            errors);
    return pathwayQuestion.rule().isPresent() ? question.asRequired() : question;
  }

  private static ChronologyLine chronology(
      DraftChronology draftChronology, ReturnForm form, List<FieldError> errors) {
    return new ChronologyLine(
        soleOption(draftChronology.question().onlyFor(), form),
        form.options().size() < 2
            ? ""
            : heading(draftChronology.question().onlyFor(), form.options()),
        draftChronology.field().label()
            + (draftChronology.question().rule().isEmpty() && !form.fields().isEmpty()
                ? " (optional)"
                : ""),
        draftChronology.field().hint().orElse(""),
        (EarlierEntries.of(form.view()).prompt() + " " + draftChronology.summary()).strip(),
        FieldError.messageFor(FormAnswers.ANSWER + draftChronology.field().id(), errors));
  }

  private static String soleOption(Set<String> only, ReturnForm form) {
    List<String> options = form.options().stream().map(Option::id).filter(only::contains).toList();
    return form.options().size() > 1 && options.size() == 1 ? options.get(0) : "";
  }

  private static String heading(Set<String> only, List<Option> options) {
    return only.isEmpty()
        ? ""
        : options.stream()
            .filter(o -> only.contains(o.id()))
            .map(o -> "“" + o.label() + "”")
            .collect(Collectors.joining(" or ", "If you selected ", ""));
  }
}
