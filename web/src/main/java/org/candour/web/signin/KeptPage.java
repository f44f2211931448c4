package org.candour.web.signin;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.signin.KeptForm;
import org.candour.time.Civil;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.KeptHere;

/** View model listing the user's saved forms, with the URL for continuing without them. */
public record KeptPage(List<Kept> forms, String to) {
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
  public record Kept(
      String partnership,
      String id,
      String title,
      String sent,
      String until,
      String href,
      List<String> texts,
      List<String> files) {}

  static KeptPage of(List<KeptForm> forms, String to) {
    return new KeptPage(forms.stream().map(KeptPage::one).toList(), to);
  }

  private static Kept one(KeptForm form) {
    return new Kept(
        form.partnership().value(),
        form.id(),
        form.title().isBlank() ? "a form" : form.title(),
        Civil.words(form.keptAt()),
        Civil.words(form.until()),
        address(form),
        KeptHere.texts(form),
        KeptHere.files(form));
  }

  private static String address(KeptForm form) {
    List<String> which = form.address().endsWith(TEXTS) ? WHICH_TEXT : CHOICES;
    Stream<String> choices =
        which.stream()
            .flatMap(
                name ->
                    Optional.ofNullable(form.fields().get(name)).stream()
                        .flatMap(v -> v.stream().limit(1))
                        .map(v -> name + "=" + Addresses.encoded(v)));
    return form.address()
        + "?"
        + Stream.concat(Stream.of("kept=" + form.id()), choices).collect(Collectors.joining("&"));
  }
}
