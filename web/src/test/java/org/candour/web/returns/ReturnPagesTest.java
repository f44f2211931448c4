package org.candour.web.returns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.files.FileView;
import org.candour.casework.returns.ReturnAt;
import org.candour.casework.returns.ReturnView;
import org.candour.casework.returns.ReturnView.Saved;
import org.candour.criteria.Value;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.form.Ask;
import org.candour.form.FieldKind;
import org.candour.journal.AttachedFile;
import org.candour.journal.Entry;
import org.candour.pathway.Owner;
import org.candour.web.Render;
import org.candour.web.Scenes;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.form.Shown;
import org.candour.web.form.Submitted;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The pages of what agencies are asked")
class ReturnPagesTest {

  private static Optional<StepStanding> step(CaseView view) {
    return view.assessment().reviews().get(0).steps().stream()
        .filter(step -> step.step().owner() instanceof Owner.ByAgency)
        .findFirst();
  }

  private static ReturnView of(CaseView view, Saved... saved) {
    StepStanding step = step(view).orElseThrow();
    return new ReturnView(
        view,
        new ReturnAt(view.reference(), "review-1", step.step().id(), "police"),
        "The police",
        step,
        step.step().asks(),
        Optional.of("Look at <March> first."),
        List.of(saved),
        Optional.empty());
  }

  private static Ask narrative(ReturnView view) {
    return view.asks().stream()
        .filter(ask -> ask.field().kind() == FieldKind.NARRATIVE)
        .findFirst()
        .orElseThrow();
  }

  private static Saved saved(String field, String text) {
    return new Saved(field, new Value.Text(text), "Sam Field", Scenes.NOW, 2);
  }

  private static String render(ReturnView view, Submitted said, List<FieldError> wrong) {
    return Render.page(
        "returns/return.vm",
        CaseHead.below(view.inCase(), "Answer").failing(!wrong.isEmpty()),
        ReturnPage.of(view, List.of(), said, wrong, Scenes.NOW));
  }

  private static Submitted sent(String... fields) {
    MultivaluedMap<String, String> sent = new MultivaluedHashMap<>();
    for (int i = 0; i < fields.length; i += 2) {
      sent.putSingle(fields[i], fields[i + 1]);
    }
    return new Submitted(sent);
  }

  static Stream<Scenes> asking() {
    return Scenes.all().filter(its -> step(its.goOn().view()).isPresent());
  }

  @ParameterizedTest
  @MethodSource("asking")
  void have_a_form_with_room_for_what_is_known_in_every_partnership(Scenes scenes) {
    String html = render(of(scenes.goOn().view()), Submitted.nothing(), List.of());
    assertTrue(html.contains("value=\"send\""), html);
    assertTrue(html.contains("Look at &lt;March&gt; first."), html);
    assertTrue(html.contains("name=\"answer-"), html);
    String form = html.substring(html.indexOf("name=\"shown\""));
    String pressedByEnter = form.substring(form.indexOf("<button"));
    assertTrue(pressedByEnter.startsWith("<button type=\"submit\" name=\"do\" value=\"save\""));
  }

  @Test
  void show_what_a_colleague_saved_and_send_only_what_was_changed() {
    CaseView view =
        asking()
            .map(its -> its.goOn().view())
            .filter(ReturnPagesTest::asks)
            .findFirst()
            .orElseThrow();
    String field = narrative(of(view)).field().id();
    ReturnView now = of(view, saved(field, "Seen twice."));
    String html = render(now, Submitted.nothing(), List.of());
    assertTrue(html.contains("Seen twice.</textarea>"), html);
    assertTrue(html.contains("Last saved by Sam Field"), html);

    String before =
        Shown.of(new ReturnForm(now, Submitted.nothing()).fields(), now.answers()).written();
    Submitted same = sent("answer-" + field, "Seen twice.", "shown", before);
    assertTrue(new ReturnForm(now, same).save().isEmpty());
    Submitted more = sent("answer-" + field, "Seen three times.", "shown", before);
    Command.SaveReturn save = (Command.SaveReturn) new ReturnForm(now, more).save().orElseThrow();
    assertEquals(Map.of(field, new Value.Text("Seen three times.")), save.answers());
    assertEquals(Map.of(field, 2), save.seen());
  }

  @Test
  void tell_who_was_quicker_and_what_they_wrote() {
    CaseView view =
        asking()
            .map(its -> its.goOn().view())
            .filter(ReturnPagesTest::asks)
            .findFirst()
            .orElseThrow();
    String field = narrative(of(view)).field().id();
    ReturnView now = of(view, saved(field, "Seen twice."));
    ReturnForm mine = new ReturnForm(now, sent("answer-" + field, "Never seen.", "shown", ""));
    assertFalse(mine.seenAll());
    assertTrue(mine.overtaken().get(0).reason().says().startsWith("Sam Field changed"));
    assertTrue(render(now, mine.said(), mine.overtaken()).contains("Never seen.</textarea>"));
  }

  @Test
  void know_an_answer_in_which_nothing_is_written() {
    CaseView view =
        asking()
            .map(its -> its.goOn().view())
            .filter(its -> new ReturnForm(of(its), Submitted.nothing()).tellsNothing())
            .findFirst()
            .orElseThrow();
    String field = narrative(of(view)).field().id();
    assertTrue(new ReturnForm(of(view), sent("answer-" + field, " ")).tellsNothing());
    assertFalse(new ReturnForm(of(view), sent("answer-" + field, "Seen.")).tellsNothing());
  }

  @Test
  void let_whoever_attached_a_file_take_it_out() {
    CaseView view = asking().findFirst().orElseThrow().goOn().view();
    List<FileView> files = view.history().stream().map(entry -> file(entry.place())).toList();
    String html =
        Render.page(
            "returns/return.vm",
            CaseHead.below(view, "Answer"),
            ReturnPage.of(of(view), files, Submitted.nothing(), List.of(), Scenes.NOW));
    assertTrue(html.contains("Take it out"), html);
    for (Entry entry : view.history()) {
      assertEquals(
          entry.stamp().by().person().equals(view.caller().who().person()),
          html.contains("/history/" + entry.place() + "/correct?field=withdrawn"));
    }
  }

  private static FileView file(long place) {
    return new FileView(
        place,
        new AttachedFile("a".repeat(26), "text/plain", 1, "0".repeat(64), Optional.empty()),
        Optional.empty(),
        Optional.of("police"),
        "Notes.txt",
        "",
        "Sam Field",
        Scenes.NOW,
        FileView.State.OPENS,
        List.of());
  }

  private static boolean asks(CaseView view) {
    return of(view).asks().stream().anyMatch(ask -> ask.field().kind() == FieldKind.NARRATIVE);
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.Scenes#all")
  void list_whom_to_ask_and_who_has_answered(Scenes scenes) {
    CaseView view = scenes.goOn().view();
    ReviewStanding review = view.assessment().reviews().get(0);
    AgenciesPage page =
        AgenciesPage.of(
            view,
            review,
            AskedStep.of(view, review, List.of(), Map.of(), Scenes.NOW),
            List.of(),
            Submitted.nothing(),
            List.of());
    String html = Render.page("returns/ask.vm", CaseHead.below(view, "Agencies"), page);
    assertTrue(html.contains("name=\"agencies\""), html);
    AskedStep.of(view, review, List.of(), Map.of(), Scenes.NOW).stream()
        .flatMap(step -> step.rows().stream())
        .forEach(
            row -> assertTrue(row.told().endsWith("There is no record of a mail."), row.told()));
  }
}
