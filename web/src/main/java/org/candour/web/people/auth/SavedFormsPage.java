package org.candour.web.people.auth;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.people.auth.SavedForm;
import org.candour.application.people.auth.SavedFormService;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Urls;
import org.candour.web.common.savedforms.DraftToken;
import org.candour.web.common.savedforms.SavedForms;

/** View model listing the user's saved forms, with the URL for continuing without them. */
public record SavedFormsPage(List<SavedFormRow> forms, String to) {
  /**
   * Fields copied to the query string to select one of several forms at a URL. They hold choices,
   * never free text.
   */
  private static final List<String> CHOICES = List.of("option", "basis", "field", "replaces", "to");

  /**
   * On this page, the {@code WHICH_TEXT} fields identify the text being edited. Elsewhere they may
   * hold user input, which must stay out of URLs.
   */
  private static final String TEXTS = "/policy/draft/text";

  private static final List<String> WHICH_TEXT = List.of("what", "part");

  /**
   * A saved form.
   *
   * @param href the URL of its page with the input restored
   * @param texts the free text entered, for the user to read and copy
   * @param files the names of uploaded files, which must be selected again
   */
  public record SavedFormRow(
      String partnership,
      String id,
      String title,
      String sent,
      String until,
      String href,
      List<String> texts,
      List<String> files) {}

  static SavedFormsPage of(List<SavedForm> forms, String to) {
    return new SavedFormsPage(forms.stream().map(SavedFormsPage::toRow).toList(), to);
  }

  private static SavedFormRow toRow(SavedForm form) {
    return new SavedFormRow(
        form.partnership().value(),
        form.id(),
        form.title().isBlank() ? "a form" : form.title(),
        LondonTime.format(form.savedAt()),
        LondonTime.format(form.until()),
        resumeUrl(form),
        SavedForms.texts(form),
        SavedForms.files(form));
  }

  private static String resumeUrl(SavedForm form) {
    if (SavedFormService.Purpose.of(form.id()) == SavedFormService.Purpose.DRAFT) {
      return DraftToken.resumeUrl(form.address(), form.id());
    }
    List<String> fieldNames = form.address().endsWith(TEXTS) ? WHICH_TEXT : CHOICES;
    Stream<String> choices =
        fieldNames.stream()
            .flatMap(
                name ->
                    Optional.ofNullable(form.fields().get(name)).stream()
                        .flatMap(v -> v.stream().limit(1))
                        .map(v -> name + "=" + Urls.encode(v)));
    return form.address()
        + "?"
        + Stream.concat(Stream.of("kept=" + form.id()), choices).collect(Collectors.joining("&"));
  }
}
