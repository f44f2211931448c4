package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
@DisplayName("A framework as people, Word and Windows save it is understood, or a fix is suggested")
class EditorEncodingsTest {
  private static final String PLAIN = plain();
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  static Stream<Arguments> understood() {
    return Stream.of(
        way("a capital at the beginning of each line", t -> capitals(t)),
        way("words with a capital", t -> t.replace(": refuse\n", ": Refuse\n")),
        way("Not set for not set", t -> t.replace(": not set", ": Not set")),
        way("dashes for all hyphens", t -> t.replaceAll("(?<=[a-z])-(?=[a-z])", "–")),
        way("No for no", t -> t.replace("personal: no", "personal: No")),
        way("a full stop behind a word", t -> t.replace(": refuse\n", ": refuse.\n")),
        way("curly quotation marks", t -> t.replaceAll("\"([^\"]*)\"", "“$1”")),
        way("single curly ones", t -> t.replaceAll("\"([^\"]*)\"", "‘$1’")),
        way("bullets", t -> t.replaceAll("(?m)^( +)- ", "$1•\t")),
        way("dashes in a date", t -> t.replace("2026-04-01", "2026–04–01")),
        way("dashes in a word", t -> t.replace("england-and-wales", "england–and–wales")),
        way("hyphens that do not break", t -> t.replace("2026-04-01", "2026\u201104\u201101")),
        way("blanks that do not break behind keys", t -> t.replace(": ", ":\u00A0")),
        way("blanks that do not break in front", t -> t.replaceAll("(?m)(?<=^ {0,20}) ", "\u00A0")),
        way("thin blanks within keys", t -> t.replace("bank holidays", "bank\u2009holidays")),
        way("two blanks within keys", t -> t.replace("day of receipt", "day  of receipt")),
        way("a blank within a value", t -> t.replace("day 0", "day\u00A00")),
        way("tabs for blanks", t -> t.replaceAll("(?m)(?<=^|^ {2,20}) {2}", "\t")),
        way("a page break on its line", t -> t.replace("\nbodies:", "\n\f\nbodies:")),
        way("a page break before a key", t -> t.replace("\nbodies:", "\n\fbodies:")),
        way("a page break for a line break", t -> t.replace("\nbodies:", "\fbodies:")),
        way("line breaks of a text box", t -> t.replace('\n', '\u000B')),
        way("line breaks of a web page", t -> t.replace('\n', '\u2028')),
        way("Windows line ends", t -> t.replace("\n", "\r\n")),
        way("old Mac line ends", t -> t.replace("\n", "\r")),
        way("no blank behind a colon", t -> t.replace("name: Manager", "name:Manager")),
        way("copied out of a chat", t -> "```yaml\n" + t + "```\n"),
        way("copied out of a mail", t -> t.replaceAll("(?m)^", "> ")),
        way("a mark at the beginning", t -> "\uFEFF" + t));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("understood")
  void means_the_same_with(String how, UnaryOperator<String> way) {
    String saved = way.apply(PLAIN);
    assertTrue(!saved.equals(PLAIN), how);
    assertSame(saved.getBytes(StandardCharsets.UTF_8));
  }

  /** Word inserts non-breaking hyphens, which look like ordinary ones. */
  @Test
  void means_the_same_with_other_hyphens_in_every_name_of_a_whole_policy() {
    for (PartnershipId partnership : Sample.partnerships()) {
      String text = new String(BundledFrameworks.text(partnership), StandardCharsets.UTF_8);
      String saved = text.replaceAll("(?<=[a-z])-(?=[a-z])", "\u2011");
      assertEquals(List.of(), read(saved).frameworkErrors());
    }
  }

  @Test
  void means_the_same_in_utf_16() {
    assertSame(("\uFEFF" + PLAIN).getBytes(StandardCharsets.UTF_16LE));
    assertSame(("\uFEFF" + PLAIN).getBytes(StandardCharsets.UTF_16BE));
    assertSame(PLAIN.getBytes(StandardCharsets.UTF_16LE));
  }

  @Test
  void reports_that_it_assumed_a_legacy_windows_encoding() {
    String priced = PLAIN.replace("name: Manager", "name: The “Café’s” £5 manager");
    FrameworkReadResult reading = read(priced.getBytes(WINDOWS));
    assertEquals(
        "The “Café’s” £5 manager", reading.framework().orElseThrow().posts().get("manager").name());
    assertEquals(List.of(Kind.OLD_WINDOWS), kinds(reading.warnings()));
  }

  @Test
  void repairs_what_was_garbled_and_says_so() {
    String once = PLAIN.replace("name: Manager", "name: The council’s manager");
    for (int times = 0; times < 2; times++) {
      once = new String(once.getBytes(StandardCharsets.UTF_8), WINDOWS);
      FrameworkReadResult reading = read(once.getBytes(StandardCharsets.UTF_8));
      assertEquals(
          "The council’s manager", reading.framework().orElseThrow().posts().get("manager").name());
      assertEquals(List.of(Kind.GARBLED), kinds(reading.warnings()));
    }
  }

  @Test
  void takes_a_sentence_with_a_colon_for_one_text_and_asks() {
    FrameworkReadResult reading =
        read(PLAIN.replace("says: Cases are appraised.", "says: Cases are appraised: it's due."));
    assertEquals(
        "Cases are appraised: it's due.",
        reading.framework().orElseThrow().reviews().get("appraisal").rule().text());
    assertEquals(List.of(Kind.COLON_TAKEN), kinds(reading.warnings()));
  }

  @Test
  void asks_about_a_text_that_ends_before_a_number_sign() {
    FrameworkReadResult reading = read(PLAIN.replace("name: Manager", "name: Manager #2"));
    assertEquals(List.of(Kind.CUT_BY_NOTE), kinds(reading.warnings()));
    assertEquals(List.of(), read(PLAIN.replace("name: Manager", "name: Manager # 2")).warnings());
  }

  static Stream<Arguments> refused() {
    return Stream.of(
        expectedMessage("name: Manager\n", "name: Manager\n\tis: x\n", "is indented with a tab"),
        expectedMessage("name: Manager", "name = Manager", "This line has no colon"),
        expectedMessage(
            "name: Manager\n",
            "name: A\n=======\n    name: B\n>>>>>>> theirs\n",
            "remove the markers"),
        expectedMessage("name: Manager", "name: *Manager*", "Put the value in quotation marks"),
        expectedMessage(
            "one each.\"", "one each.", "The quotation mark that opens here is never closed"),
        expectedMessage("seats, one", "seats\", one", "more text after the closing quotation mark"),
        expectedMessage("    name: Manager\n", "     name: Manager\n", "Line it up with"),
        expectedMessage("2026-04-01", "1 April 2026", "Enter “2026-04-01”"),
        expectedMessage("2026-04-01", "01/04/2026", "Enter “2026-04-01”"),
        expectedMessage(
            "7 and 13 working days", "7–13 working days", "Enter “7 and 13 working days”"),
        expectedMessage("7 and 13", "seven to thirteen", "Enter “7 and 13 working days”"),
        expectedMessage("within: 2 weeks", "within: two weeks", "Enter “2 weeks”"),
        expectedMessage(
            "between: 7 and 13 working days", "on: day 14", "between: day 14 and day 14"),
        expectedMessage("who: manager", "owner: manager", "Use “who” instead"),
        expectedMessage(
            "agency: force", "agency: manager", "that is a post. Use one of these: council, force"),
        expectedMessage(
            "{ name: Nothing,",
            "{ name: Nothing, or so,",
            "Put quotation marks around the whole value that contains the comma"),
        expectedMessage("  manager:", "  Duty manager:", "Enter “duty-manager”"),
        expectedMessage("Manager", "Man\uFFFDger", "Retype the word"));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("refused")
  void suggests_a_fix(String plain, String saved, String told) {
    assertTrue(PLAIN.contains(plain), plain);
    List<FrameworkError> errors =
        read(PLAIN.replaceFirst(Pattern.quote(plain), saved)).frameworkErrors();
    assertTrue(
        !errors.isEmpty() && errors.get(0).describe().contains(told),
        () -> errors.stream().map(FrameworkError::describe).toList().toString());
  }

  @Test
  void stores_what_it_read() {
    NormalisedDocument clean =
        NormalisedDocument.of(
                capitals(PLAIN).getBytes(StandardCharsets.UTF_8), new ErrorCollector())
            .orElseThrow();
    assertEquals(PLAIN, clean.text());
  }

  @Test
  void leaves_canonical_text_unchanged() {
    for (var partnership : BundledFrameworks.partnerships()) {
      byte[] text = BundledFrameworks.text(partnership);
      ErrorCollector errors = new ErrorCollector();
      NormalisedDocument clean = NormalisedDocument.of(text, errors).orElseThrow();
      assertEquals(new String(text, StandardCharsets.UTF_8), clean.text());
      assertEquals(List.of(), errors.warnings());
    }
  }

  @Test
  void names_the_character_that_cannot_be_stored() {
    assertEquals(
        List.of(Kind.LOST_SIGN), kinds(read(PLAIN.replace("Man", "M\uFFFDn")).frameworkErrors()));
    assertEquals(
        List.of(Kind.CUT_BY_COMMA),
        kinds(
            read(PLAIN.replace("{ name: Nothing,", "{ name: Nothing, or so,")).frameworkErrors()));
  }

  private static void assertSame(byte[] saved) {
    FrameworkReadResult reading = read(saved);
    assertEquals(
        List.of(), reading.frameworkErrors().stream().map(FrameworkError::describe).toList());
    assertEquals(List.of(), reading.warnings().stream().map(FrameworkError::describe).toList());
    assertEquals(read(PLAIN).framework(), reading.framework());
  }

  /** Capitalises the text as Word's autocorrect does. */
  private static String capitals(String text) {
    return Pattern.compile("(?m)^( *(?:- )?)([a-z])")
        .matcher(text)
        .replaceAll(line -> line.group(1) + line.group(2).toUpperCase(java.util.Locale.UK));
  }

  private static Arguments way(String how, UnaryOperator<String> way) {
    return Arguments.of(how, way);
  }

  private static Arguments expectedMessage(String plain, String saved, String told) {
    return Arguments.of(plain, saved, told);
  }

  private static List<Kind> kinds(List<FrameworkError> errors) {
    return errors.stream().map(FrameworkError::kind).distinct().toList();
  }

  private static FrameworkReadResult read(String text) {
    return read(text.getBytes(StandardCharsets.UTF_8));
  }

  private static FrameworkReadResult read(byte[] saved) {
    return new FrameworkReader().read(saved);
  }

  static String plain() {
    return PolicyFixtures.resource("/small-in-lines.yaml");
  }
}
