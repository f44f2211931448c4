package org.candour.web.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.form.Part;
import org.candour.time.At;
import org.candour.time.On;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A form that changes stored answers")
class RevisionTest {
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
          List.of(new Part(field("name", FieldKind.TEXT), true)),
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
          "born", day(2019, 3, 4),
          "aware", new Value.Moment(new At(Instant.parse("2026-02-27T14:30:12Z"))),
          "story", new Value.Text("One.\nTwo. "),
          "name", new Value.NotKnown(),
          "household", new Value.Rows(List.of(Map.of("name", new Value.Text("Ann")))));

  private static Field field(String id, FieldKind kind) {
    return new Field(id, "What is " + id, Optional.empty(), kind, List.of(), false);
  }

  private static Value day(int year, int month, int day) {
    return new Value.Moment(new On(LocalDate.of(year, month, day)));
  }

  /** Returns the form data that a browser submits for these answers, with these fields changed. */
  private static Submitted sent(Map<String, Value> shown, String... changed) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    form.putAll(FormFilling.with("fact-", FIELDS, shown).fields());
    form.putSingle("shown", Shown.of(FIELDS, shown).written());
    form.replaceAll(
        (name, all) -> new ArrayList<>(all.stream().map(t -> t.replace("\n", "\r\n")).toList()));
    for (int i = 0; i < changed.length; i += 2) {
      form.putSingle(changed[i], changed[i + 1]);
    }
    return new Submitted(form);
  }

  private static Revision revision(Map<String, Value> stored, Submitted said) {
    return new Revision("fact-", FIELDS, stored, said);
  }

  private static Map<String, Value> with(String id, Value value) {
    Map<String, Value> stored = new HashMap<>(STORED);
    stored.put(id, value);
    return stored;
  }

  private static List<String> says(List<FieldError> wrong) {
    return wrong.stream().map(w -> w.control() + ": " + w.reason().says()).toList();
  }

  @Test
  void records_nothing_where_nothing_was_touched() {
    assertEquals(Map.of(), revision(STORED, sent(STORED)).changes());
    assertEquals(List.of(), revision(STORED, sent(STORED)).emptied());
  }

  @Test
  void leaves_alone_what_another_person_changed_meanwhile() {
    Revision older = revision(with("born", day(2017, 3, 4)), sent(STORED, "fact-died", "yes"));
    assertEquals(Map.of("died", new Value.YesNo(true)), older.changes());
    assertEquals(List.of(), older.overtaken(field -> "Ann"));
    assertEquals("2017", older.shownAgain().text("fact-born-year"));
    assertEquals("yes", older.shownAgain().text("fact-died"));
  }

  @Test
  void says_who_was_quicker_with_the_same_answer_and_keeps_what_was_typed() {
    Map<String, Value> now = with("born", day(2017, 3, 4));
    Revision older = revision(now, sent(STORED, "fact-born-year", "2018"));
    assertEquals(
        List.of(
            "fact-born: Ann changed “What is born” to “4 March 2017” while you had this open. You"
                + " entered “4 March 2018”. Change it if theirs is right, or save it again to keep"
                + " yours"),
        says(older.overtaken(field -> "Ann")));
    MultivaluedMap<String, String> again = new MultivaluedHashMap<>();
    again.putAll(older.shownAgain().fields());
    assertEquals("2018", older.shownAgain().text("fact-born-year"));
    again.putSingle("shown", older.shown());
    Revision second = revision(now, new Submitted(again));
    assertEquals(List.of(), second.overtaken(field -> "Ann"));
    assertEquals(Map.of("born", day(2018, 3, 4)), second.changes());
  }

  @Test
  void agrees_with_whoever_made_the_same_change() {
    Map<String, Value> now = with("born", day(2018, 3, 4));
    Revision same = revision(now, sent(STORED, "fact-born-year", "2018"));
    assertEquals(List.of(), same.overtaken(field -> "Ann"));
    assertEquals(Map.of(), same.changes());
  }

  @Test
  void asks_what_an_emptied_field_is_to_mean() {
    Revision emptied = revision(STORED, sent(STORED, "fact-story", " "));
    assertEquals(1, emptied.emptied().size());
    assertTrue(
        says(emptied.emptied()).get(0).startsWith("fact-story: “What is story” was answered"));
  }
}
