package org.candour.web.common.form;

import static org.candour.web.PageEvents.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.time.AtInstant;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A form that changes stored answers")
class EditedAnswersTest {
  private static final Field HOUSEHOLD =
      new Field(
          "household",
          "Household",
          Optional.empty(),
          FieldKind.GROUP,
          List.of(),
          true,
          Optional.of("Nobody"),
          false,
          List.of(new GroupSubfield(field("name", FieldKind.TEXT), true)),
          false);
  private static final List<Field> FIELDS =
      List.of(
          field("born", FieldKind.DAY),
          field("died", FieldKind.YES_NO),
          field("died-on", FieldKind.DAY),
          field("aware", FieldKind.MOMENT),
          field("story", FieldKind.NARRATIVE),
          field("name", FieldKind.TEXT),
          HOUSEHOLD);

  /** Includes seconds, which no page shows, and line breaks as an API client writes them. */
  private static final Map<String, Value> STORED =
      Map.of(
          "born", day("2019-03-04"),
          "aware", new Value.Moment(new AtInstant(Instant.parse("2026-02-27T14:30:12Z"))),
          "story", new Value.Text("One.\nTwo. "),
          "name", new Value.NotKnown(),
          "household", new Value.Rows(List.of(Map.of("name", new Value.Text("Ann")))));

  private static Field field(String id, FieldKind kind) {
    return new Field(id, "What is " + id, Optional.empty(), kind, List.of(), false);
  }

  /** Returns the form data that a browser submits for these answers, with these fields changed. */
  private static FormData submitted(Map<String, Value> shown, String... changed) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    form.putAll(FormPrefill.with("fact-", FIELDS, shown).fields());
    form.putSingle("shown", FieldFingerprints.of(FIELDS, shown).serialise());
    form.replaceAll(
        (name, all) -> new ArrayList<>(all.stream().map(t -> t.replace("\n", "\r\n")).toList()));
    for (int i = 0; i < changed.length; i += 2) {
      form.putSingle(changed[i], changed[i + 1]);
    }
    return new FormData(form);
  }

  private static EditedAnswers revision(Map<String, Value> stored, FormData formData) {
    return new EditedAnswers("fact-", FIELDS, stored, formData);
  }

  private static Map<String, Value> with(String id, Value value) {
    Map<String, Value> stored = new HashMap<>(STORED);
    stored.put(id, value);
    return stored;
  }

  private static List<String> messages(List<FieldError> errors) {
    return errors.stream().map(w -> w.control() + ": " + w.reason().message()).toList();
  }

  @Test
  void records_nothing_where_nothing_was_touched() {
    assertEquals(Map.of(), revision(STORED, submitted(STORED)).changes());
    assertEquals(List.of(), revision(STORED, submitted(STORED)).clearedFieldErrors());
  }

  @Test
  void leaves_alone_what_another_person_changed_meanwhile() {
    EditedAnswers older =
        revision(with("born", day("2017-03-04")), submitted(STORED, "fact-died", "yes"));
    assertEquals(Map.of("died", new Value.YesNo(true)), older.changes());
    assertEquals(List.of(), older.conflicts(field -> "Ann"));
    assertEquals("2017", older.forRedisplay().text("fact-born-year"));
    assertEquals("yes", older.forRedisplay().text("fact-died"));
  }

  @Test
  void names_who_changed_the_same_answer_first_and_keeps_what_was_typed() {
    Map<String, Value> now = with("born", day("2017-03-04"));
    EditedAnswers older = revision(now, submitted(STORED, "fact-born-year", "2018"));
    assertEquals(
        List.of(
            "fact-born: Ann changed “What is born” to “4 March 2017” while you had this open. You"
                + " entered “4 March 2018”. Change your answer if the saved one is right, or save again to keep"
                + " yours"),
        messages(older.conflicts(field -> "Ann")));
    MultivaluedMap<String, String> again = new MultivaluedHashMap<>();
    again.putAll(older.forRedisplay().fields());
    assertEquals("2018", older.forRedisplay().text("fact-born-year"));
    again.putSingle("shown", older.shown());
    EditedAnswers second = revision(now, new FormData(again));
    assertEquals(List.of(), second.conflicts(field -> "Ann"));
    assertEquals(Map.of("born", day("2018-03-04")), second.changes());
  }

  @Test
  void accepts_an_identical_concurrent_change() {
    Map<String, Value> now = with("born", day("2018-03-04"));
    EditedAnswers same = revision(now, submitted(STORED, "fact-born-year", "2018"));
    assertEquals(List.of(), same.conflicts(field -> "Ann"));
    assertEquals(Map.of(), same.changes());
  }

  @Test
  void asks_what_an_emptied_field_is_to_mean() {
    EditedAnswers emptied = revision(STORED, submitted(STORED, "fact-story", " "));
    assertEquals(1, emptied.clearedFieldErrors().size());
    assertTrue(
        messages(emptied.clearedFieldErrors())
            .get(0)
            .startsWith("fact-story: “What is story” was answered"));
  }

  @Test
  void keeps_a_repeating_group_whole() {
    Map<String, Value> now =
        with(
            "household",
            new Value.Rows(
                List.of(
                    Map.of("name", new Value.Text("Ann")), Map.of("name", new Value.Text("Bea")))));
    String first = RepeatingGroupRows.prefix("fact-household", 1) + "name";
    String second = RepeatingGroupRows.prefix("fact-household", 2) + "name";
    assertEquals("Bea", revision(now, submitted(STORED)).forRedisplay().text(second));
    EditedAnswers both = revision(now, submitted(STORED, first, "Anna"));
    assertEquals(1, both.conflicts(field -> "Cat").size());
    assertEquals("", both.forRedisplay().text(second));
  }
}
