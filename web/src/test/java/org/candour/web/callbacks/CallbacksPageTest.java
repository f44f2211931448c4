package org.candour.web.callbacks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.ws.rs.core.MultivaluedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.callbacks.CallbackSecret;
import org.candour.casework.callbacks.CallbacksView;
import org.candour.casework.callbacks.CallbacksView.MadeSecret;
import org.candour.casework.callbacks.CallbacksView.NotTold;
import org.candour.casework.callbacks.CallbacksView.Program;
import org.candour.casework.command.Command;
import org.candour.journal.ChangeKind;
import org.candour.proof.Octets;
import org.candour.web.Render;
import org.candour.web.Scenes;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The webhooks page")
class CallbacksPageTest {
  private static final Scenes SCENES = Scenes.all().findFirst().orElseThrow();
  private static final CallbackSecret SECRET = new CallbackSecret(Octets.of(new byte[32]));

  private static NotTold notTold(String why, boolean again) {
    return new NotTold(
        "m1",
        "cases.example.org",
        ChangeKind.DECISION_MADE.says(),
        Optional.of("NS-2026-0001"),
        why,
        Scenes.NOW,
        Optional.of(Scenes.NOW.plusSeconds(60)).filter(next -> !again));
  }

  private static String html(CallbacksView view, boolean sends, List<FieldError> wrong) {
    return Render.page(
        "callbacks/callbacks.vm",
        Page.of(SCENES.caller(), MenuSection.WORK, "Other programs"),
        CallbacksPage.of(view, SCENES.caller(), sends, Submitted.nothing(), wrong));
  }

  @Test
  void says_who_is_told_of_what_and_what_did_not_get_through() {
    Program program =
        new Program(
            "c1",
            "cases.example.org",
            List.of(ChangeKind.CASE_REFERRED),
            "Ann <b> Carter",
            Scenes.NOW,
            true);
    String html =
        html(
            new CallbacksView(
                List.of(program),
                List.of(notTold("It could not be reached.", true), notTold("Status 503.", false)),
                Optional.of(new MadeSecret("c1", "cases.example.org", SECRET))),
            true,
            List.of());
    assertTrue(html.contains(SECRET.words()), html);
    assertTrue(html.contains("Ann &lt;b&gt; Carter holds nothing here any more"), html);
    assertEquals(2, html.split("Send again", -1).length, "what is tried by itself has no button");
    assertTrue(html.contains("Next try: 16 March 2026 at 10:01am"), html);
    assertTrue(html.contains("/cases/NS-2026-0001"), html);
    assertFalse(html.contains("tells no program yet"), html);
  }

  @Test
  void says_so_where_nothing_is_sent_and_what_is_wrong() {
    CallbacksView none = new CallbacksView(List.of(), List.of(), Optional.empty());
    String html = html(none, false, List.of(FieldError.input("address", "Enter an address")));
    assertTrue(html.contains("tells no program yet"), html);
    assertTrue(html.contains("id=\"address-error\""), html);
    assertFalse(html.contains("What did not get through"), html);
  }

  private static Command.OnCallbacks sent(String name, String value) {
    MultivaluedHashMap<String, String> fields = new MultivaluedHashMap<>();
    fields.add(name, value);
    return CallbacksPage.command(new Submitted(fields));
  }

  @Test
  void takes_what_it_offers() {
    assertEquals(new Command.RenewCallbackSecret("c1"), sent("renew", "c1"));
    assertEquals(new Command.TellProgramNoMore("c1"), sent("end", "c1"));
    assertEquals(new Command.TellProgramAgain("m1"), sent("change", "m1"));
    assertEquals(
        new Command.TellProgram("https://a.example", Set.of()),
        sent("address", "https://a.example"));
  }
}
