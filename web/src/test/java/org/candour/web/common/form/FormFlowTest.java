package org.candour.web.common.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.candour.web.TestPageRenderer.formData;

import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Reason;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.PageModel;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A form's flow")
class FormFlowTest {
  private static final Control<String> NAME =
      Control.text("name", "The name", 5).required("Enter a name");
  private static final Control<LocalDate> DAY =
      Control.date("on", "The day")
          .required("Enter the day")
          .onlyIf(data -> data.is("dated", "yes"));
  private static final FormData VALID = formData("name", "Ann", "key", "0123456789", "seen", "one");

  private final List<CommandOptions> sent = new ArrayList<>();

  @Test
  void shows_each_invalid_field_with_the_input_and_runs_nothing() {
    FormData data = formData("name", "Annabel", "dated", "yes");
    Response response = submit(flow(), data, new Outcome.Done<>(""));

    assertThat(response.getStatus()).isEqualTo(422);
    assertThat(form(response).errors())
        .containsExactly(
            FieldError.input("name", "The name must be 5 characters or fewer"),
            FieldError.input("on", "Enter the day"));
    assertThat(form(response).data()).isEqualTo(data);
    assertThat(sent).isEmpty();
  }

  @Test
  void runs_the_command_only_once_its_preview_is_confirmed() {
    FormFlow flow = flow().preview(data -> page("check"));

    assertThat(model(submit(flow, VALID, new Outcome.Done<>(""))).template()).isEqualTo("check");
    assertThat(
            model(submit(flow, VALID.with("stage", "change"), new Outcome.Done<>(""))).template())
        .isEqualTo("form");
    assertThat(sent).isEmpty();
    assertThat(submit(flow, VALID.with("stage", "send"), new Outcome.Done<>("")).getStatus())
        .isEqualTo(303);
    assertThat(sent.get(0).key()).contains("0123456789");
    assertThat(sent.get(0).seen()).contains("one");
  }

  @Test
  void adds_to_its_confirmation_that_saved_words_will_be_withheld() {
    assertThat(banner(new Outcome.Done<>("", true)))
        .isEqualTo(FlashMessage.REFERRED.text() + " " + FlashMessage.WORDS_WITHHELD.text());
    assertThat(banner(new Outcome.Done<>(""))).isEqualTo(FlashMessage.REFERRED.text());
  }

  private String banner(Outcome<String> outcome) {
    Response response = flow().submit(VALID, options -> outcome, "/next", FlashMessage.REFERRED);
    return FlashMessage.textFor(response.getLocation().getQuery().replace("done=", ""));
  }

  @Test
  void places_a_refusal_at_its_control_if_the_form_has_one() {
    List<Reason> reasons =
        Stream.of("name", "until", "other").map(field -> Reason.input(field, "No.")).toList();
    Response response =
        submit(flow().refusalAt("until", "on"), VALID, new Outcome.Refused<>(reasons));

    assertThat(response.getStatus()).isEqualTo(422);
    assertThat(form(response).errors())
        .extracting(FieldError::control)
        .containsExactly("name", "on", "");
  }

  @Test
  void needs_the_version_tag_and_offers_the_latest_after_a_conflict() {
    FormFlow flow = flow().requiredVersion("one").reloading(() -> flow().version("two"));

    assertThat(submit(flow, VALID.with("seen", ""), new Outcome.Done<>("")).getStatus())
        .isEqualTo(428);
    assertThat(sent).isEmpty();
    Response conflict = submit(flow, VALID, new Outcome.KeyReused<>());
    assertThat(conflict.getStatus()).isEqualTo(409);
    assertThat(form(conflict).versionTag()).isEqualTo("two");
  }

  @Test
  void records_a_past_event_only_if_the_form_offers_that() {
    FormData past = VALID.with("basis", "report").with("happened", LocalDate.of(2026, 1, 14));
    submit(flow(), past, new Outcome.Done<>(""));
    submit(flow().acceptingPastEvent(), past, new Outcome.Done<>(""));

    assertThat(sent)
        .extracting(CommandOptions::basis)
        .containsExactly(EntryBasis.ACT, EntryBasis.REPORT);
  }

  @Test
  void takes_today_without_a_time_for_an_act_and_any_other_date_for_a_report() {
    LocalDate today = LocalDate.of(2026, 1, 14);
    FormData now = VALID.with("happened", today);

    for (FormData data :
        List.of(
            now,
            VALID,
            now.with("happened-time", "9am"),
            now.with("happened-day", "13"),
            now.with("basis", "report"))) {
      submit(
          flow().acceptingPastEvent(),
          CommandOptionFields.withBasis(data, today),
          new Outcome.Done<>(""));
    }

    assertThat(sent)
        .extracting(CommandOptions::basis)
        .containsExactly(
            EntryBasis.ACT,
            EntryBasis.ACT,
            EntryBasis.REPORT,
            EntryBasis.REPORT,
            EntryBasis.REPORT);
    FormData impossible = CommandOptionFields.withBasis(now.with("happened-day", "32"), today);
    FormView shown = form(submit(flow().acceptingPastEvent(), impossible, new Outcome.Done<>("")));
    assertThat(shown.happenedError()).isEqualTo("The date it happened must be a real date");
    assertThat(shown.happened(Optional.of(today)).day()).isEqualTo("32");
    assertThat(shown.reportsOnly()).as("correcting it to today makes it an act again").isFalse();
    assertThat(FormView.empty().happened(Optional.of(today)))
        .isEqualTo(new Question.Parts("14", "1", "2026", ""));
  }

  @Test
  void merges_with_an_answer_that_was_blank_when_the_form_was_opened() {
    FormData stale = opened(formData("name", "Ann", "town", "")).with("name", "Bea");
    FormFlow flow = flow().editing(formData("name", "Ann", "town", "Leafield"));

    assertThat(form(flow.merge(stale, flow::show)).data())
        .isEqualTo(formData("name", "Bea", "town", "Leafield"));
    assertThat(flow.merge(stale.with("town", "Millbrook"), flow::show).getStatus()).isEqualTo(409);
  }

  @Test
  void never_takes_rejected_input_for_the_stored_values() {
    FormData stored = formData("name", "Ann");
    Response refused =
        flow()
            .editing(stored)
            .reloading(FormFlowTest::flow)
            .save(
                opened(stored).with("name", "Bea"),
                (data, options) -> new Outcome.KeyReused<>(),
                "/next",
                FlashMessage.RECORDED);

    assertThat(form(refused).value("name")).isEqualTo("Bea");
    assertThat(form(refused).stored()).isEqualTo(stored);
  }

  @Test
  void refuses_an_edit_that_has_not_been_merged() {
    assertThatThrownBy(() -> submit(flow(), opened(VALID), new Outcome.Done<>("")))
        .isInstanceOf(BadRequestException.class);
    assertThat(sent).isEmpty();
  }

  @Test
  void says_that_a_page_follows_a_success_and_whether_answers_are_still_unsaved() {
    FormData data = VALID.with(FormFlow.DRAFT_FIELD, "token");
    Function<CommandOptions, Outcome<String>> command = options -> new Outcome.Done<>("");

    assertThat(flow().submit(data, command, done -> flow().show()).getHeaders())
        .containsOnlyKeys(FormFlow.ENDS_DRAFT);
    assertThat(flow().submit(data, command, done -> flow().show(data)).getHeaders())
        .containsKey(FormFlow.KEEPS_DRAFT);
  }

  private static FormData opened(FormData stored) {
    return stored.with(FormBaseline.FIELD, FormView.empty().baseline(stored));
  }

  private Response submit(FormFlow flow, FormData data, Outcome<String> outcome) {
    return flow.submit(
        data,
        options -> {
          sent.add(options);
          return outcome;
        },
        "/next",
        FlashMessage.RECORDED);
  }

  private static FormFlow flow() {
    return FormFlow.of(form -> page("form")).controls(NAME, DAY);
  }

  private static FormPage page(String template) {
    return new FormPage(template, Page.plain("Example"), "");
  }

  private static PageModel model(Response response) {
    return (PageModel) response.getEntity();
  }

  private static FormView form(Response response) {
    return (FormView) model(response).variables().get("form");
  }
}
