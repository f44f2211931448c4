package org.candour.web.assurance.scrutiny;

import static org.candour.web.TestPageRenderer.formData;
import static org.candour.web.TestPageRenderer.rendered;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.application.assurance.scrutiny.SampleView;
import org.candour.application.assurance.scrutiny.SampleView.Repeated;
import org.candour.application.common.command.SamplingCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.PrimaryRole;
import org.candour.domain.form.Option;
import org.candour.domain.time.LondonTime;
import org.candour.engine.scrutiny.SampleDraw;
import org.candour.engine.scrutiny.SamplingFrame;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.FlowErrors;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.Question;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
@DisplayName("The pages of samples for audits")
class SamplePagesTest {
  private static final LocalDate TODAY = LondonTime.dayOf(CasePageFixture.NOW);
  private static final String HASH = SampleDraw.hash(List.of("T-1"));
  private static final SamplingFrame YEAR =
      new SamplingFrame(
          LocalDate.of(2025, 1, 1), LocalDate.of(2025, 12, 31), Optional.of("rapid review"));

  private static CasePageFixture scenes() {
    return CasePageFixture.any();
  }

  private static SampleView.Row row(int size, int population) {
    return new SampleView.Row(
        14,
        "Ann <b>",
        "Scrutineer",
        Instant.parse("2026-01-14T09:15:00Z"),
        YEAR,
        Optional.of(size),
        "48213377",
        Optional.of(population),
        Optional.empty());
  }

  /** The first cases have no notes, one note, two notes and so on. */
  private static SampleView sample(int drawn, int population, Repeated again) {
    return new SampleView(
        row(7, population),
        Optional.of(HASH),
        cases(drawn),
        Optional.of(drawn),
        Optional.of(again));
  }

  private static List<SampleView.Drawn> cases(int open) {
    return IntStream.range(0, open)
        .mapToObj(
            i ->
                new SampleView.Drawn(
                    "T-" + i,
                    new SampleDraw("48213377", 1).number("T-" + i),
                    i == 0 ? Optional.empty() : Optional.of(TODAY),
                    List.of("rapid review", "domestic <i>"),
                    i))
        .toList();
  }

  private static SampleView.Row withheldRow() {
    SampleView.Row row = row(7, 23);
    return RecordCopy.with(
        RecordCopy.with(row, "size", Optional.empty()), "population", Optional.empty());
  }

  private static SampleView withheld(int open) {
    return new SampleView(
        withheldRow(), Optional.empty(), cases(open), Optional.empty(), Optional.empty());
  }

  private static String page(SampleView sample) {
    Caller caller = scenes().caller(PrimaryRole.SCRUTINEER);
    return rendered("scrutiny/sample.vm", SamplePage.of(sample, caller));
  }

  private static FormFlow flow(Caller caller, List<SampleView.Row> rows) {
    return new SampleForm(caller.framework())
        .flow(
            form ->
                new FormPage(
                    "scrutiny/samples.vm",
                    ScrutinyUrls.page(caller, "Samples"),
                    Map.of("samples", SampleList.of(rows, caller))));
  }

  private static String list(Caller caller, List<SampleView.Row> rows) {
    return TestPageRenderer.html(flow(caller, rows).show(SampleForm.defaults(TODAY)));
  }

  private static FormData sent(String... changes) {
    FormData data =
        formData("size", "7", "seed", "48213377")
            .with("from", LocalDate.of(2025, 4, 1))
            .with("to", LocalDate.of(2026, 3, 31));
    data.fields().putAll(formData(changes).fields());
    return data;
  }

  private static List<String> messages(FormData data) {
    FormFlow flow = flow(scenes().caller(PrimaryRole.SCRUTINEER), List.of());
    return FlowErrors.of(flow, data).stream()
        .map(error -> error.control() + ": " + error.reason().message())
        .toList();
  }

  @Nested
  class The_form {
    @ParameterizedTest
    @MethodSource("org.candour.web.CasePageFixture#sample")
    void offers_the_kinds_of_review_of_the_partnership(CasePageFixture scenes) {
      SampleForm form = new SampleForm(scenes.framework);
      List<String> kinds = form.kinds().stream().map(Option::id).toList();
      assertEquals("", kinds.get(0));
      assertTrue(kinds.contains(scenes.type.concept()), kinds::toString);
    }

    @Test
    void defaults_to_the_last_year() {
      FormData defaults = SampleForm.defaults(TODAY);
      assertEquals(new Question.Parts("17", "3", "2025", ""), Question.Parts.of("from", defaults));
    }

    @Test
    void is_not_on_the_list_of_what_was_drawn() {
      String html = list(scenes().caller(PrimaryRole.BUSINESS_UNIT), List.of(row(7, 23)));
      assertFalse(html.contains("name=\"seed\""));
      assertTrue(html.contains("Sample of 7 cases"));
      assertTrue(html.contains("/scrutiny/samples/14\""));
      assertTrue(html.contains("Ann &lt;b&gt;, Scrutineer"));
    }

    @Test
    void lists_what_was_drawn_without_the_numbers_that_are_not_shown() {
      String html =
          list(scenes().caller(PrimaryRole.BUSINESS_UNIT), List.of(row(7, 23), withheldRow()));
      assertTrue(html.contains("Some figures for these samples are hidden"), html);
      assertTrue(html.contains("Sample of cases<"), html);
      assertTrue(html.contains("Number of cases: not available to you"), html);
      String all = list(scenes().caller(PrimaryRole.BUSINESS_UNIT), List.of(row(7, 23)));
      assertFalse(all.contains("not available to you"), all);
    }

    @Test
    void builds_the_draw_command() {
      SampleForm form = new SampleForm(scenes().framework);
      FormData data = sent("concept", scenes().type.concept());
      assertEquals(List.of(), messages(data));
      assertEquals(
          new SamplingCommand.DrawSample(
              new SamplingFrame(
                  LocalDate.of(2025, 4, 1),
                  LocalDate.of(2026, 3, 31),
                  Optional.of(scenes().type.concept())),
              7,
              SamplingCommand.RANDOM_SEED),
          form.command(data));
      assertEquals(Optional.empty(), form.command(sent()).frame().concept());
    }

    @ParameterizedTest
    @CsvSource(
        delimiter = '|',
        value = {
          "from-day| 31| from-month| 2| from: The start date must be a real date",
          "from-day| ''| from-month| 2| from: The start date must have a day, a month and"
              + " a year",
          "to-year| 2024| size| 1| to: The end date must be the same as or after the start"
              + " date",
          "concept| invented| size| 1| concept: Select a type of review from the list",
          "size| 0| concept| ''| size: The number of cases must be a whole number from 1 to 50",
          "size| 51| concept| ''| size: The number of cases must be a whole number from 1"
              + " to 50",
          "size| ten| concept| ''| size: The number of cases must be a whole number from 1"
              + " to 50",
          "size| 99999999999| concept| ''| size: The number of cases must be a whole"
              + " number from 1 to 50",
        })
    void says_what_is_wrong_at_its_field(
        String firstField, String firstValue, String other, String otherValue, String wrong) {
      assertEquals(List.of(wrong), messages(sent(firstField, firstValue, other, otherValue)));
    }
  }

  @Nested
  class A_sample {
    private final Repeated same = new Repeated(true, 23, 0, 0);

    @Test
    void says_who_drew_what_from_what_and_how() {
      String html = page(sample(7, 23, same));
      assertTrue(html.contains("<h1 class=\"govuk-heading-l\">Sample of 7 cases</h1>"));
      assertTrue(html.contains("Ann &lt;b&gt;, Scrutineer"));
      assertTrue(html.contains("14 January 2026 at 9:15am"));
      assertTrue(
          html.contains(
              "23 cases referred from 1 January 2025 to 31 December 2025 with a review of"
                  + " type “rapid review”"));
      assertTrue(
          html.contains(
              "the SHA-256 hash of the seed, a space and the case reference. The sample is"
                  + " the 7 cases with the lowest numbers."),
          html);
      assertTrue(html.contains("gives the same 7 of 23 cases."));
      assertTrue(html.contains("The sorted list of references for all 23 cases"));
      assertTrue(html.contains(HASH));
      assertFalse(html.contains("not available to you"));
      assertFalse(html.contains("Not available to you"));
    }

    @Test
    void leads_to_its_cases_and_to_the_notes_in_them() {
      String html = page(sample(3, 23, same));
      assertTrue(html.contains("/cases/T-2\""));
      assertTrue(html.contains("/cases/T-2/scrutiny\""));
      assertTrue(html.contains("Rapid review, Domestic &lt;i&gt;"));
      for (String notes : List.of("No notes", "1 note<", "2 notes<", "Not known")) {
        assertTrue(html.contains(notes), notes);
      }
    }

    @Test
    void says_what_has_changed_and_names_no_other_cases() {
      String html = page(sample(7, 23, new Repeated(false, 24, 2, 1)));
      assertTrue(
          html.contains("there were 23, and you can now see 24. The selection cannot be repeated"));
      assertTrue(html.contains("2 cases added since."));
      assertTrue(html.contains("1 case no longer eligible"));
    }

    @Test
    void says_plainly_what_is_not_shown_and_shows_no_number_of_cases() {
      String html = page(withheld(6));
      assertTrue(html.contains("<h1 class=\"govuk-heading-l\">Sample of cases</h1>"));
      assertTrue(html.contains("Some figures for this sample are hidden because"), html);
      assertEquals(2, html.split(">Not available to you<", -1).length - 1, html);
      assertTrue(html.contains("Number of cases: not available to you"), html);
      assertTrue(html.contains("/cases/T-5\""));
      for (String told : List.of("7 ", "23 ", "same", HASH, "SHA-256 <code")) {
        assertFalse(main(html).contains(told), told);
      }
    }

    @Test
    void is_shown_where_none_of_its_cases_is_open() {
      String html = page(withheld(0));
      assertTrue(html.contains("Some figures for this sample are hidden"));
      assertFalse(html.contains("T-0"));
    }

    private String main(String html) {
      return html.substring(html.indexOf("<h1"), html.indexOf("</main>")).replace("48213377", "");
    }

    @Test
    void of_one_case_uses_the_singular() {
      String html = page(sample(1, 1, new Repeated(true, 1, 0, 0)));
      assertTrue(html.contains("Sample of 1 case<"));
      assertTrue(html.contains("the case with the lowest number."), html);
    }
  }
}
