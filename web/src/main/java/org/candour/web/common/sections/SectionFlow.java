package org.candour.web.common.sections;

import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.sections.ReportText;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.HashChain;
import org.candour.domain.journal.ReportEvent;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.challenges.ChallengeAnswerForm;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.QuestionControls;

/**
 * The section editor's form. Every button first saves the text, if the user has changed it, so that
 * moving around a report loses nothing and changes nothing else.
 *
 * @param <T> the service's view of the report
 */
public record SectionFlow<T>(Function<T, SectionEditor> editors, Function<T, FormPage> pages) {

  private static final String TEXT = "text";
  private static final String ANSWER = ReportEvent.ReportSectionSaved.ANSWER;
  private static final String REVISION = "revision";

  /** A hash of the text that the form was opened with. */
  private static final String SHOWN = "shown";

  /** Saves a section's Markdown, or drafts it from the record again if there is no text. */
  @FunctionalInterface
  public interface Saver<T> {
    Outcome<T> save(Optional<String> text, long revision, CommandOptions options);
  }

  /** Returns the editor's form, for a command that follows the save. */
  public FormFlow form(T report) {
    return FormFlow.of(form -> pages.apply(report));
  }

  public Response show(T report, FormData defaults) {
    return form(report).show(withSaved(report, defaults));
  }

  /** Saves the section, and goes where the button leads. */
  public Response submit(T report, FormData data, Saver<T> saver) {
    SectionEditor editor = editors.apply(report);
    if (data.text("quote").isEmpty()) {
      return submit(report, data, saver, (saved, current) -> redirect(saved, data));
    }
    return editor.sources().stream()
        .filter(source -> data.is("quote", source.id()))
        .findFirst()
        .map(
            source ->
                data.with(
                    TEXT,
                    (data.text(TEXT).isEmpty() ? "" : typed(data) + "\n\n") + source.quotation()))
        .map(
            quoted ->
                submit(
                    report,
                    quoted,
                    saver,
                    (saved, current) -> PageResponses.redirectTo(editor.url())))
        .orElseGet(
            () ->
                form(report)
                    .reject(
                        data.with(TEXT, converted(data)),
                        List.of(
                            FieldError.input(
                                "", "That passage is no longer in the record. Select another"))));
  }

  /**
   * Saves the section, and continues with the report and the form as they then are. An author who
   * was asked for a section can confirm its text without changing it.
   */
  public Response submit(
      T report, FormData data, Saver<T> saver, BiFunction<T, FormData, Response> next) {
    Optional<FormData> toConfirm =
        editors.apply(report).recommendations().flatMap(list -> list.toConfirm(data));
    if (toConfirm.isPresent()) {
      return form(report).show(toConfirm.get());
    }
    boolean redraft = data.is("do", "redraft");
    if (!redraft && !isEdited(data) && !data.is("do", "confirm")) {
      return next.apply(report, withSaved(report, data));
    }
    Optional<String> text = redraft ? Optional.empty() : Optional.of(typed(data));
    long revision = QuestionControls.numberOrZero(data.text(REVISION));
    return form(report)
        .refusals(
            reasons ->
                reasons.stream()
                    .map(
                        reason ->
                            FieldError.of(
                                reason,
                                reason
                                    .field()
                                    .filter(
                                        field ->
                                            field.startsWith(ANSWER)
                                                || field.startsWith(RecommendationFields.ITEM)
                                                || field.equals(RecommendationFields.NEW))
                                    .orElse(TEXT)))
                    .toList())
        .submit(
            data.with(TEXT, converted(data)),
            // The revision makes a repeated save harmless, and the key is for the next command.
            options -> saver.save(text, revision, options.withKey(Optional.empty())),
            saved -> next.apply(saved, withSaved(saved, data)),
            current -> conflict(current, data));
  }

  /** Whether the form holds an answer to a challenge, which {@link #answer} must handle first. */
  public static boolean hasAnswer(FormData data) {
    return ChallengeAnswerForm.isSent(data) || !ChallengeAnswerForm.unsent(data).isEmpty();
  }

  /**
   * Saves the section, and sends the answer whose button was pressed. Any other answer stays in its
   * box.
   *
   * @param reload reads the report again
   */
  public Response answer(
      T report, FormData data, Saver<T> saver, ChallengeAnswerForm answers, Supplier<T> reload) {
    List<FieldError> unsent = ChallengeAnswerForm.unsent(data);
    return submit(
        report,
        data,
        saver,
        (saved, current) -> {
          if (!ChallengeAnswerForm.isSent(data)) {
            return form(saved).reject(current, unsent);
          }
          return answers.submit(
              form(saved),
              current,
              answered ->
                  unsent.isEmpty()
                      ? PageResponses.redirectTo(
                          editors.apply(saved).url(), FlashMessage.CHALLENGE_ANSWERED)
                      : form(reload.get()).show(current));
        });
  }

  private Response redirect(T report, FormData data) {
    String destination = editors.apply(report).destination(data.text("go"));
    return isEdited(data) || !data.text("do").isEmpty()
        ? PageResponses.redirectTo(destination, FlashMessage.REPORT_SAVED)
        : PageResponses.redirectTo(destination);
  }

  /** Shows both versions. The form takes the latest revision, so that saving again succeeds. */
  private Response conflict(T current, FormData data) {
    String message =
        "This section was saved in another tab or by someone else while you were editing it. Add anything you want to keep from that version to yours, then save again.";
    FormData typed =
        RecommendationFields.keeping(data, withSaved(current, data)).with(TEXT, converted(data));
    for (Map.Entry<String, String> answer : answers(data).entrySet()) {
      // A box that the user left empty takes the colleague's answer.
      if (!answer.getValue().isEmpty()) {
        typed = typed.with(ANSWER + answer.getKey(), answer.getValue());
      }
    }
    return form(current)
        .conflict(typed.with("conflict", "yes"), List.of(FieldError.input(TEXT, message)));
  }

  private FormData withSaved(T report, FormData data) {
    SectionEditor editor = editors.apply(report);
    SectionEditor.Open section = editor.section();
    FormData saved =
        editor
            .recommendations()
            .map(list -> list.withSaved(data))
            .orElse(data)
            .with(TEXT, section.text())
            .with(REVISION, Long.toString(section.revision()));
    for (SectionEditor.Answer answer : section.answers()) {
      saved = saved.with(answer.name(), answer.text());
    }
    return saved.with(SHOWN, hash(saved));
  }

  /** Returns the form's answers to the section's questions, in order of question id. */
  public static Map<String, String> answers(FormData data) {
    Map<String, String> answers = new TreeMap<>();
    for (String name : data.fields().keySet()) {
      ReportEvent.ReportSectionSaved.questionOf(name)
          .ifPresent(question -> answers.put(question, ReportText.normalise(data.text(name))));
    }
    return answers;
  }

  /** Keeps every tab, since even the first or last may mark an empty cell. */
  private static String typed(FormData data) {
    return TextInput.tabulated(data.verbatim(TEXT));
  }

  /** A box that is shown again loses its tabs, so a pasted table is converted first. */
  private static String converted(FormData data) {
    return ReportText.entered(typed(data), ReportText.Format.MARKDOWN).source();
  }

  private static boolean isEdited(FormData data) {
    return data.fields().containsKey(TEXT) && !data.is(SHOWN, hash(data));
  }

  private static String hash(FormData data) {
    StringBuilder typed = new StringBuilder(ReportText.normalise(typed(data)));
    answers(data).values().forEach(answer -> typed.append('\0').append(answer));
    RecommendationFields.typed(data)
        .orElse(List.of())
        .forEach(item -> typed.append('\0').append(item));
    byte[] text = typed.toString().getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(HashChain.commitment(new byte[0], text));
  }
}
