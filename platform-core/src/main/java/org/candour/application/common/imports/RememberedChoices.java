package org.candour.application.common.imports;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.application.common.imports.ImportChoices.ColumnText;
import org.candour.application.common.imports.ImportPreview.ColumnMatch;
import org.candour.application.common.imports.ImportPreview.SheetMatch;
import org.candour.application.common.store.imports.ImportChoiceRepository;
import org.candour.proof.ByteString;

/**
 * The choices of earlier imports. A sheet is recognised by a hash of its headings and its position,
 * not by its name, which may be a person's.
 */
record RememberedChoices(Map<String, String> byFingerprint) {
  private static final int FINGERPRINT_LENGTH = 16;

  /** Unrelated files share these names, so such a sheet remembers only what words mean. */
  static final Pattern UNNAMED_SHEET = Pattern.compile("(?i)(sheet|table) ?\\d+");

  /** A colour, letter or number, whose meaning depends on the file's own key. */
  private static final Pattern CODE =
      Pattern.compile(
          "(?i)\\P{L}*(\\p{L}|((light|dark) )?(red|amber|orange|yellow|green|blue|purple|grey|white|black))?\\P{L}*");

  /** Returns the target column's id by column letter. */
  Optional<Map<String, String>> columns(List<String> headings) {
    return find(headingsKey(headings))
        .map(
            choice ->
                Arrays.stream(choice.split(",", -1))
                    .map(pair -> pair.split("=", 2))
                    .filter(pair -> pair.length == 2)
                    .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (a, b) -> a)));
  }

  Optional<Boolean> included(int sheet, List<String> headings) {
    return find(sheet + headingsKey(headings)).map(Boolean::parseBoolean);
  }

  Optional<String> value(ColumnText text, String sheetName) {
    return find(valueKey(text, sheetName));
  }

  /** A blank means the same again only in a sheet that has all the same headings. */
  Optional<String> blank(ColumnText text, List<String> headings) {
    return headings.isEmpty() ? Optional.empty() : find(valueKey(text, "") + headingsKey(headings));
  }

  private Optional<String> find(String key) {
    return byFingerprint.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(byFingerprint.get(fingerprint(key)));
  }

  /** Returns the choices in a preview that are not yet remembered, by fingerprint. */
  Map<String, String> changesIn(ImportPreview<?> preview) {
    Map<String, String> choices = new HashMap<>();
    for (SheetMatch sheet : preview.sheets()) {
      if (sheet.headingRow() > 0) {
        String key =
            headingsKey(sheet.columns().stream().map(c -> c.letter() + " " + c.heading()).toList());
        choices.put(fingerprint(sheet.number() + key), Boolean.toString(sheet.included()));
        if (sheet.included()) {
          choices.put(fingerprint(key), encode(sheet.columns()));
          preview.values().stream()
              .filter(match -> match.text().endsWith(": " + HeadedText.EMPTY))
              .filter(match -> !match.value().isEmpty() && !match.suggested())
              .forEach(
                  match ->
                      choices.put(
                          fingerprint(
                              valueKey(new ColumnText(match.column(), match.text()), "") + key),
                          match.value()));
        }
      }
    }
    // an empty cell means something different in each file
    preview.values().stream()
        .filter(match -> !match.text().isEmpty() && !match.value().isEmpty() && !match.suggested())
        .filter(
            match ->
                !UNNAMED_SHEET.matcher(preview.sheetName(match.sheet())).matches()
                    || isWording(match.text()))
        .forEach(
            match ->
                choices.put(
                    fingerprint(
                        valueKey(
                            new ColumnText(match.column(), match.text(), match.sheet()),
                            preview.sheetName(match.sheet()))),
                    match.value()));
    choices
        .entrySet()
        .removeIf(
            choice ->
                choice.getValue().equals(byFingerprint.get(choice.getKey()))
                    || choice.getValue().length() > ImportChoiceRepository.MAX_CHOICE_LENGTH);
    return choices;
  }

  private static boolean isWording(String text) {
    return !CODE.matcher(text).matches()
        && text.chars().noneMatch(Character::isDigit)
        && FillColour.codeIn(text).isEmpty();
  }

  private static String encode(List<ColumnMatch> columns) {
    return columns.stream()
        .filter(column -> !column.target().isEmpty())
        .map(column -> column.letter() + "=" + column.target())
        .collect(Collectors.joining(","));
  }

  /** Each heading is preceded by its column letter and a space. */
  private static String headingsKey(List<String> headings) {
    return headings.stream()
        .map(ImportColumn::normaliseValue)
        .filter(heading -> heading.contains(" "))
        .collect(Collectors.joining("|", "headings|", ""));
  }

  /** A value that was matched for one sheet applies again only to a sheet of the same name. */
  private static String valueKey(ColumnText text, String sheetName) {
    return "value|"
        + text.column()
        + "|"
        + text.text()
        + (text.sheet() == 0 ? "" : "|" + sheetName);
  }

  private static String fingerprint(String key) {
    return ByteString.utf8(key).sha256().hex().substring(0, FINGERPRINT_LENGTH);
  }
}
