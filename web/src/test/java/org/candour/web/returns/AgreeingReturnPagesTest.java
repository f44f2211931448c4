package org.candour.web.returns;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.candour.casework.cases.CaseView;
import org.candour.casework.returns.ReturnAt;
import org.candour.casework.returns.ReturnView;
import org.candour.engine.progress.StepStanding;
import org.candour.pathway.Owner;
import org.candour.web.Render;
import org.candour.web.Scenes;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.Question.Pick;
import org.candour.web.form.Submitted;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The page of a return that needs a manager's approval")
class AgreeingReturnPagesTest {
  private static Optional<StepStanding> step(CaseView view) {
    return view.assessment().reviews().get(0).steps().stream()
        .filter(step -> step.step().owner() instanceof Owner.ByAgency)
        .findFirst();
  }

  /** Renders the page of a return as if its policy required approval. */
  private static String page(ManagersWord word) throws ReflectiveOperationException {
    CaseView view =
        Scenes.all()
            .map(its -> its.goOn().view())
            .filter(its -> step(its).isPresent())
            .findFirst()
            .orElseThrow();
    StepStanding step = step(view).orElseThrow();
    ReturnView its =
        new ReturnView(
            view,
            new ReturnAt(view.reference(), "review-1", step.step().id(), "police"),
            "The police",
            step,
            step.step().asks(),
            Optional.empty(),
            List.of(),
            Optional.empty());
    ReturnPage plain = ReturnPage.of(its, List.of(), Submitted.nothing(), List.of(), Scenes.NOW);
    RecordComponent[] parts = ReturnPage.class.getRecordComponents();
    Object[] values = new Object[parts.length];
    for (int i = 0; i < parts.length; i++) {
      values[i] =
          parts[i].getType() == ManagersWord.class ? word : parts[i].getAccessor().invoke(plain);
    }
    Class<?>[] types = Arrays.stream(parts).map(RecordComponent::getType).toArray(Class<?>[]::new);
    Object shown = ReturnPage.class.getDeclaredConstructor(types).newInstance(values);
    return Render.page("returns/return.vm", CaseHead.below(view, "Answer"), shown);
  }

  @Test
  void has_whoever_writes_choose_who_agrees() throws ReflectiveOperationException {
    String html =
        page(
            new ManagersWord(
                "ask",
                "Pat handed it back.",
                "Say <when>.",
                List.of(new Pick("pat", "Pat", true))));
    assertTrue(html.contains("<option value=\"pat\" selected>Pat</option>"), html);
    assertTrue(html.contains("Say &lt;when&gt;."), html);
    assertTrue(html.contains("value=\"ask\""), html);
    assertFalse(html.contains("value=\"send\""), html);
  }

  @Test
  void has_the_manager_agree_or_hand_it_back() throws ReflectiveOperationException {
    String html = page(new ManagersWord("agree", "Ann asks you to agree.", "", List.of()));
    assertTrue(html.contains("Agree and send"), html);
    assertTrue(html.contains("value=\"hand-back\""), html);
    assertFalse(html.contains("value=\"ask\""), html);
  }
}
