package org.candour.web.common.sections;

import static org.candour.web.common.sections.SectionInput.ANSWER;
import static org.candour.web.common.sections.SectionInput.TEXT;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.challenges.ChallengeAnswerForm;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/**
 * The section editor's form. Every button first saves the text, if the user has changed it, so that
 * moving around a report loses nothing and changes nothing else.
 *
 * @param <T> the service's view of the report
 */
public record SectionFlow<T>(Function<T, SectionEditor> editors, Function<T, FormPage> pages) {

  /** A hash of the text that the form was opened with. */
  private static final String SHOWN = "shown";

  /** Saves a section. */
  @FunctionalInterface
  public interface Saver<T> {
    Outcome<T> save(SectionInput input, CommandOptions options);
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
    if (data.is("do", "add")) {
      return submit(report, data, saver, (saved, current) -> form(saved).show(current));
    }
    if (data.text("quote").isEmpty()) {
      return submit(report, data, saver, (saved, current) -> redirect(saved, data));
    }
    return editor.sources().stream()
        .filter(source -> data.is("quote", source.id()))
        .findFirst()
        .map(
            source ->
                submit(
                    report,
                    quoting(editor, source, data),
                    saver,
                    (saved, current) -> PageResponses.redirectTo(editor.url())))
        .orElseGet(
            () ->
                form(report)
                    .reject(
                        SectionInput.converted(data),
                        List.of(
                            FieldError.input(
                                "", "That passage is no longer in the record. Select another"))));
  }

  /** Quotes into the box in use, which only a script can name, or else the one that it answers. */
  private static FormData quoting(
      SectionEditor editor, SectionEditor.Source source, FormData data) {
    String box =
        Stream.of(data.text("box"), source.box())
            .filter(name -> !name.isEmpty() && data.fields().containsKey(name))
            .findFirst()
            .orElseGet(editor::firstBox);
    return data.with(
        box,
        (data.text(box).isEmpty() ? "" : SectionInput.typed(data, box) + "\n\n")
            + source.quotation());
  }

  /** Saves the section, and continues with the report and the form as they then are. */
  public Response submit(
      T report, FormData sent, Saver<T> saver, BiFunction<T, FormData, Response> next) {
    FormData data = SectionInput.withOwnMarks(sent, withSaved(report, FormData.empty()));
    SectionEditor editor = editors.apply(report);
    FormData converted = SectionInput.converted(data);
    Optional<FormData> toConfirm = RecommendationFields.toConfirm(converted);
    if (toConfirm.isPresent()) {
      return form(report).show(toConfirm.get());
    }
    boolean confirms = continues(data) && editor.section().unconfirmed();
    if (!confirms && !isEdited(data) && !data.is("do", "redraft")) {
      return next.apply(report, withSaved(report, data));
    }
    return form(report)
        .eachRefusal(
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
                        .orElseGet(editor::firstBox)))
        .submit(
            converted,
            // The revision makes a repeated save harmless, and the key is for the next command.
            options -> saver.save(SectionInput.of(data), options.withKey(Optional.empty())),
            saved -> next.apply(saved, withSaved(saved, data)),
            current -> conflict(current, converted));
  }

  /** Whether the user pressed “Save and continue”. */
  public static boolean continues(FormData data) {
    return data.is("go", SectionEditor.NEXT);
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
              confirmation ->
                  unsent.isEmpty()
                      ? PageResponses.redirectTo(editors.apply(saved).url(), confirmation)
                      : form(reload.get()).show(current));
        });
  }

  /** Goes where the button leads. */
  public Response redirect(T report, FormData data) {
    String destination = editors.apply(report).destination(data.text("go"));
    return isEdited(data) || !data.text("do").isEmpty()
        ? PageResponses.redirectTo(destination, FlashMessage.REPORT_SAVED)
        : PageResponses.redirectTo(destination);
  }

  /** Shows both versions. The form takes the latest revision, so that saving again succeeds. */
  private Response conflict(T current, FormData data) {
    String message =
        "This section was saved in another tab or by someone else while you were editing it. Add anything you want to keep from that version to yours, then save again.";
    FormData typed = RecommendationFields.keeping(data, withSaved(current, data));
    for (String box : data.fields().keySet()) {
      // An answer that the user left empty takes the colleague's.
      if (box.equals(SectionInput.EVENTS)) {
        typed = typed.with(box, data.all(box));
      } else if (box.equals(TEXT) || (box.startsWith(ANSWER) && !data.text(box).isEmpty())) {
        typed = typed.with(box, data.verbatim(box));
      }
    }
    return form(current)
        .conflict(
            typed.with("conflict", "yes"),
            List.of(FieldError.input(editors.apply(current).firstBox(), message)));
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
            .with(SectionInput.REVISION, Long.toString(section.revision()));
    for (SectionEditor.Answer answer : section.answers()) {
      if (!answer.choices().isEmpty()) {
        saved = saved.with(answer.name(), List.of(answer.text().split(" ", -1)));
      } else if (answer.needsBox()) {
        saved = saved.with(answer.name(), answer.text());
      }
    }
    return saved.with(SHOWN, SectionInput.of(saved.with("do", "")).hash());
  }

  private static boolean isEdited(FormData data) {
    SectionInput input = SectionInput.of(data);
    return input.hasBoxes() && !data.is(SHOWN, input.hash());
  }
}
