package org.candour.web.records.erasure;

import jakarta.ws.rs.NotFoundException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.records.erasure.ErasureImpact;
import org.candour.domain.rule.Reason;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormStage;

/**
 * The answers to erase and the reason. It also offers other entries' answers to the same questions,
 * because a name that is recorded twice must be erased twice.
 *
 * @param all the erasable answers, those of the entry itself first
 */
public record ErasureForm(Subject subject, List<Answer> all, FormData submitted) {
  private static final String VALUE = "value";
  private static final String REASON = "reason";
  private static final String SURE = "sure";

  public ErasureForm {
    all = List.copyOf(all);
  }

  /**
   * Describes what the answers are erased from.
   *
   * @param caption the name of the case, the body or the people register
   * @param sequence the sequence number of the entry from which the user started
   * @param entry that entry's title
   * @param when its number and when it happened
   * @param consequence what changes once an answer is erased
   * @param alternative what to do if an answer is merely wrong
   * @param tag the version that the user saw, for optimistic locking; empty if not needed
   */
  public record Subject(
      String caption,
      long sequence,
      String entry,
      String when,
      String consequence,
      String alternative,
      String action,
      String back,
      String tag) {}

  /** An erasable answer. */
  public record Answer(long sequence, String field, String label, String text) {
    String id() {
      return sequence + "." + field;
    }
  }

  /** The page to show next. */
  public record NextPage(int status, String template, List<FieldError> errors) {
    public NextPage {
      errors = List.copyOf(errors);
    }

    public static NextPage first() {
      return new NextPage(OK, CHOOSE, List.of());
    }

    /** Returns the first page with the engine's refusal reasons. */
    public static NextPage refused(int status, List<Reason> reasons) {
      return new NextPage(status, CHOOSE, reasons.stream().map(ErasureForm::errors).toList());
    }
  }

  private static final int OK = 200;
  private static final int UNPROCESSABLE = 422;
  private static final String CHOOSE = "erasure/choose.vm";
  private static final String CHECK = "erasure/check.vm";

  /** Returns the page to show next, or empty if the erasure should now be executed. */
  public Optional<NextPage> next() {
    List<FieldError> errors = errors();
    FormStage stage = FormStage.of(submitted, errors);
    if (stage != FormStage.SEND) {
      String template = stage == FormStage.CHECK ? CHECK : CHOOSE;
      return Optional.of(new NextPage(errors.isEmpty() ? OK : UNPROCESSABLE, template, errors));
    }
    List<FieldError> unsure = confirmationErrors();
    return unsure.isEmpty()
        ? Optional.empty()
        : Optional.of(new NextPage(UNPROCESSABLE, CHECK, unsure));
  }

  private List<Answer> chosen() {
    Set<String> ids = Set.copyOf(submitted.all(VALUE));
    return all.stream().filter(a -> ids.contains(a.id())).toList();
  }

  /** As a page shows it. Only the confirmation page asks for the preview. */
  public ErasurePage page(
      NextPage next, Function<ErasureCommand.Erase, Optional<ErasureImpact>> preview) {
    List<FieldError> errors = next.errors();
    ImpactSummary impact =
        next.template().equals(CHECK)
            ? ImpactSummary.of(preview.apply(command()).orElseThrow(NotFoundException::new))
            : ImpactSummary.NONE;
    Set<String> chosen = Set.copyOf(submitted.all(VALUE));
    return new ErasurePage(
        subject,
        picks(chosen, true),
        picks(chosen, false),
        chosen().stream().map(a -> new AnswerLine(label(a), a.text())).toList(),
        impact,
        submitted.text(REASON),
        submitted.carried().stream().filter(c -> !c.name().equals(SURE)).toList(),
        CommandOptionFields.of(submitted, false, subject.tag(), errors),
        ErrorSummary.of(errors));
  }

  private List<ErasurePage.Pick> picks(Set<String> chosen, boolean here) {
    return all.stream()
        .filter(a -> (a.sequence() == subject.sequence()) == here)
        .map(a -> new ErasurePage.Pick(a.id(), label(a), a.text(), chosen.contains(a.id())))
        .toList();
  }

  private String label(Answer answer) {
    return answer.label()
        + (answer.sequence() == subject.sequence() ? "" : ", in entry " + answer.sequence());
  }

  private List<FieldError> errors() {
    Stream<FieldError> none =
        chosen().isEmpty()
            ? Stream.of(FieldError.input(VALUE, "Select at least one answer to erase"))
            : Stream.empty();
    String reason = submitted.text(REASON);
    Stream<FieldError> unsaid =
        reason.isEmpty()
            ? Stream.of(FieldError.input(REASON, "Enter the reason, and who asked for it"))
            : CommandOptionFields.checkLength(REASON, submitted).stream();
    return Stream.concat(none, unsaid).toList();
  }

  /** Returns an error unless the user has confirmed the erasure. */
  private List<FieldError> confirmationErrors() {
    return submitted.is(SURE, "yes")
        ? List.of()
        : List.of(FieldError.input(SURE, "Confirm that you understand this cannot be undone"));
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  private static FieldError errors(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(
        reason, field.equals("values") ? VALUE : field.equals(REASON) ? REASON : "");
  }

  public ErasureCommand.Erase command() {
    return new ErasureCommand.Erase(
        chosen().stream()
            .map(a -> new ErasureCommand.Erase.Answer(a.sequence(), a.field()))
            .toList(),
        submitted.text(REASON));
  }
}
