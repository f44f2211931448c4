package org.candour.web.cases.returns;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.cases.returns.ReturnView.Saved;
import org.candour.application.common.command.ReturnCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.documents.ReturnContent;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.EditedAnswers;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FieldFingerprints;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;

/**
 * The form of an agency's return. It is prefilled with the saved draft, and only changes are
 * written.
 */
record ReturnForm(ReturnView view, FormData formData) {
  static final String OPTION = "option";
  private static final String NO_MANAGER = "Select the manager who will approve it";
  static final Control<PersonId> MANAGER =
      Control.text("manager").required(NO_MANAGER).parse(PersonId::of, NO_MANAGER);
  static final String REASON = "reason";

  /** The action that sends a return although expected questions are blank. */
  static final String SEND_INCOMPLETE = "send-incomplete";

  /** Returns the fields of this form. A chronology has its own pages. */
  List<Field> fields() {
    return view.questions().stream()
        .map(PathwayQuestion::field)
        .filter(field -> field.kind() != FieldKind.CHRONOLOGY && field.kind() != FieldKind.DOCUMENT)
        .toList();
  }

  EditedAnswers edits() {
    return new EditedAnswers(FormAnswers.ANSWER, fields(), view.answers(), formData);
  }

  /**
   * Returns the options that are sent with the form's answers. The others are complete in
   * themselves.
   */
  List<Option> options() {
    return view.possibleResponses().stream().filter(o -> !isNilReturn(o)).toList();
  }

  /** Whether the option is a nil return: it needs no further answers and no approval. */
  boolean isNilReturn(Option answer) {
    return view.isReturn() && !view.duty().agreedFirst() && view.duty().needsNoDetails(answer.id());
  }

  /** Returns the option to send: the only one, or else the one selected now or in the draft. */
  Optional<String> option() {
    if (options().size() == 1) {
      return Optional.of(options().get(0).id());
    }
    return Optional.of(formData.text(OPTION))
        .filter(submitted -> !submitted.isEmpty())
        .or(view::chosen)
        .or(() -> view.approval().flatMap(ReturnView.Approval::answer))
        .filter(id -> options().stream().anyMatch(option -> option.id().equals(id)));
  }

  /** Returns the nil return with this id, if the step has one. */
  Optional<Option> nilReturn(String id) {
    return view.duty().answers().stream()
        .filter(this::isNilReturn)
        .filter(option -> option.id().equals(id))
        .findFirst();
  }

  /** Returns an error for each field that a colleague changed while this form was open. */
  List<FieldError> concurrentEdits() {
    return edits()
        .conflicts(
            field ->
                view.saved().stream()
                    .filter(saved -> saved.field().equals(field.id()))
                    .map(Saved::by)
                    .findFirst()
                    .orElse("A colleague"));
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>(concurrentEdits());
    errors.addAll(
        FormAnswers.read(FormAnswers.ANSWER, edits().editedFields(), formData).errors().stream()
            .filter(fieldError -> FieldError.messageFor(fieldError.control(), errors).isEmpty())
            .toList());
    return errors;
  }

  /** Whether the user has seen the current draft, which is required before sending it. */
  boolean hasSeenLatest() {
    String chronology = formData.text(DraftChronology.SEEN);
    boolean chronologyCurrent =
        chronology.isEmpty() || chronology.equals(DraftChronology.seenVersion(view));
    return chronologyCurrent
        && FieldFingerprints.from(formData)
            .map(then -> then.equals(FieldFingerprints.of(fields(), view.answers())))
            .orElse(true);
  }

  /** Returns the changed answers. A cleared answer is represented by empty text. */
  private Map<String, Value> changes() {
    Map<String, Value> changes = new HashMap<>(edits().changes());
    edits().cleared().stream()
        .filter(view.answers()::containsKey)
        .forEach(field -> changes.put(field, new Value.Text("")));
    return changes;
  }

  /** Builds the command that saves the changes, or returns empty if there are none. */
  Optional<ReturnCommand> save() {
    Map<String, Value> changes = changes();
    option()
        .filter(id -> options().size() > 1 && !view.chosen().equals(Optional.of(id)))
        .ifPresent(id -> changes.put(ReturnView.CHOSEN, new Value.Choice(id)));
    ReturnLocator at = view.locator();
    return changes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ReturnCommand.SaveReturn(
                at.review(), at.step(), at.agency(), changes, view.seen()));
  }

  /** Builds the command that sends the whole return. */
  ReturnCommand send() {
    return answer(option(), answersToSend());
  }

  /**
   * Returns the labels of the blank questions that the policy expects an answer to. Empty while a
   * compulsory question is blank, because that is refused with its own error.
   */
  List<String> blankExpectedQuestions() {
    Map<String, Value> answers = answersToSend();
    List<PathwayQuestion> unanswered =
        view.questions().stream()
            .filter(this::appliesToOption)
            .filter(
                question ->
                    question.rule().isPresent()
                        && !question.isExcusedBy(answers)
                        && !question.isDocument())
            .filter(
                question ->
                    ReturnContent.isBlank(
                        answers.getOrDefault(question.field().id(), new Value.Text(""))))
            .toList();
    boolean refused =
        unanswered.stream()
            .map(question -> question.rule().orElseThrow().level())
            .anyMatch(
                level -> level == Enforcement.REFUSE || level == Enforcement.REFUSE_UNLESS_REASON);
    return refused
        ? List.of()
        : unanswered.stream().map(question -> question.field().label()).toList();
  }

  /** Returns the answers that apply to the selected option. */
  private Map<String, Value> answersToSend() {
    Map<String, Value> all = new HashMap<>(view.answers());
    all.putAll(changes());
    all.putAll(view.knownAnswers());
    all.values().removeIf(new Value.Text("")::equals);
    all.keySet()
        .retainAll(
            view.askedQuestions().stream()
                .filter(this::appliesToOption)
                .map(question -> question.field().id())
                .toList());
    return all;
  }

  private boolean appliesToOption(PathwayQuestion question) {
    return question.onlyFor().isEmpty() || question.onlyFor().contains(option().orElse(""));
  }

  /** Builds the command that requests a manager's approval, for use once the changes are saved. */
  ReturnCommand requestApproval() {
    ReturnLocator at = view.locator();
    return new ReturnCommand.RequestManagerApproval(
        at.review(), at.step(), at.agency(), MANAGER.get(formData), option(), view.seen());
  }

  /** Builds the command that hands the return back to its author. */
  ReturnCommand sendBack() {
    ReturnLocator at = view.locator();
    return new ReturnCommand.HandBackReturn(
        at.review(), at.step(), at.agency(), formData.text(REASON));
  }

  /** Builds the command that sends an option with the given answers. */
  ReturnCommand answer(Optional<String> option, Map<String, Value> answers) {
    ReturnLocator at = view.locator();
    return new ReturnCommand.SendReturn(
        at.review(), at.step(), at.agency(), option, answers, view.seen());
  }

  /** Returns an error if there are options and none is selected, either now or in the draft. */
  Optional<FieldError> missingOption() {
    if (option().isPresent() || options().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        FieldError.input(
            OPTION, view.isReturn() ? "Select the type of return" : "Select your reply"));
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError toError(Reason reason) {
    return FieldError.atAnswer(
        reason, view.askedQuestions(), controlFor(reason.field().orElse("")));
  }

  private String controlFor(String field) {

    if (field.equals("answer") && options().size() > 1) {
      return OPTION;
    }
    return field.equals(MANAGER.name()) || field.equals(REASON) ? field : "";
  }

  /**
   * Whether the engine will refuse the return, so that there is no point in warning of blank
   * answers.
   */
  boolean willBeRefusedAsEmpty(List<FileView> files) {
    ReturnLocator at = view.locator();
    ProgressEvent.StepDone sent =
        new ProgressEvent.StepDone(
            at.review(), at.step(), Optional.of(at.agency()), option(), answersToSend());
    ReviewType type = view.inCase().assessment().review(at.review()).orElseThrow().type();
    return files.isEmpty()
        && ReturnContent.isExpected(sent, view.duty(), type)
        && !ReturnContent.isPresent(sent, List.of());
  }
}
