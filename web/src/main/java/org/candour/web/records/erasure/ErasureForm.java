package org.candour.web.records.erasure;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.records.erasure.ErasureImpact;
import org.candour.web.common.Page;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/**
 * The answers to erase and the reason. It also offers other entries' answers to the same questions,
 * because a name that is recorded twice must be erased twice.
 *
 * @param all the erasable answers, those of the entry itself first
 */
public record ErasureForm(Subject subject, List<Answer> all, FormData submitted) {
  /** The forms for erasing stored data and whole records ask for the same confirmation. */
  public static final Control<Boolean> CONFIRMATION =
      Control.checkbox("sure").required("Confirm that you understand this cannot be undone");

  static final Control<String> REASON =
      Control.narrative("reason", "The reason").required("Enter the reason, and who asked for it");

  private static final String VALUE = "value";
  private static final String NONE_CHOSEN = "Select at least one answer to erase";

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
    public String id() {
      return sequence + "." + field;
    }
  }

  /**
   * View model of the page on which the answers are chosen.
   *
   * @param answers the answers of the entry itself
   * @param otherEntries other entries' answers to the same questions
   */
  public record ChoiceView(Subject subject, List<Answer> answers, List<Answer> otherEntries) {}

  /** View model of the confirmation page. */
  public record CheckView(Subject subject, List<Answer> chosen, ImpactSummary impact) {}

  /** Returns the flow of the page on which the answers are chosen. */
  FormFlow choice(Page layout) {
    ChoiceView view =
        new ChoiceView(
            subject,
            all.stream().filter(this::isOwn).toList(),
            all.stream().filter(answer -> !isOwn(answer)).map(this::labelled).toList());
    return FormFlow.of("erasure/choose.vm", layout, form -> view)
        .controls(selection(), REASON)
        .version(subject.tag());
  }

  /**
   * Returns the flow of the confirmation page. Its refusals name the controls of the first page.
   */
  FormFlow confirmation(Supplier<FormPage> checkPage) {
    return FormFlow.of(form -> checkPage.get())
        .controls(CONFIRMATION)
        .refusalAt("values", VALUE)
        .refusalAt("reason", REASON.name());
  }

  FormPage checkPage(Page layout, ErasureImpact impact) {
    List<Answer> chosen = selection().get(submitted).stream().map(this::labelled).toList();
    return new FormPage(
        "erasure/check.vm", layout, new CheckView(subject, chosen, ImpactSummary.of(impact)));
  }

  ErasureCommand.Erase command() {
    return new ErasureCommand.Erase(
        selection().get(submitted).stream()
            .map(answer -> new ErasureCommand.Erase.Answer(answer.sequence(), answer.field()))
            .toList(),
        REASON.get(submitted));
  }

  private Control<List<Answer>> selection() {
    return Control.checkboxes(VALUE)
        .required(NONE_CHOSEN)
        .map(Set::copyOf)
        .map(ids -> all.stream().filter(answer -> ids.contains(answer.id())).toList())
        .check(chosen -> !chosen.isEmpty(), NONE_CHOSEN);
  }

  private boolean isOwn(Answer answer) {
    return answer.sequence() == subject.sequence();
  }

  /** Adds its entry to the label of an answer from another entry. */
  private Answer labelled(Answer answer) {
    return isOwn(answer)
        ? answer
        : new Answer(
            answer.sequence(),
            answer.field(),
            answer.label() + ", in entry " + answer.sequence(),
            answer.text());
  }
}
