package org.candour.web.records.subjectaccess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.rendered;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.lists.ListRows;
import org.candour.application.records.subjectaccess.BundlePreview;
import org.candour.application.records.subjectaccess.RecordId;
import org.candour.application.records.subjectaccess.Selection;
import org.candour.application.records.subjectaccess.SubjectAccessResults;
import org.candour.web.TestPageRenderer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The pages of a subject access request")
class SubjectAccessPagesTest {
  private static final SubjectAccessForm REQUEST =
      new SubjectAccessForm(TestPageRenderer.formData("names", "Ann Reed"));

  @Test
  void suggest_the_whole_of_a_record_that_is_about_the_person() {
    SubjectAccessResults.Result result =
        new SubjectAccessResults.Result(
            new RecordId(RecordId.Kind.CASE, "T-1"), "Child <F>", "Ann Reed", true, 0, List.of());
    SubjectAccessResults results =
        new SubjectAccessResults(
            new ListRows.Page<>(List.of(result), 1, 25, 1), List.of(), List.of(), List.of());

    assertThat(rendered("subjectaccess/results.vm", ResultsPage.of("/p/x", REQUEST, results)))
        .contains(
            "id=\"result-1-whole\" name=\"include:" + result.id().text(),
            "value=\"whole\" checked",
            " Child &lt;F&gt;</span></legend>")
        .containsOnlyOnce(" checked");
  }

  @Test
  void ask_who_the_requester_is_and_include_nothing_without_a_reason() {
    BundlePreview preview =
        new BundlePreview(
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(
                new BundlePreview.People(
                    "case:T-1",
                    "T-1",
                    Optional.empty(),
                    List.of(new BundlePreview.Person("relative-1", "Bo <Reed>")))),
            List.of(
                new BundlePreview.LeftOut("case:T-1/relative-2", "T-1", "Details of Cy <Reed>")));

    assertThat(rendered("subjectaccess/choose.vm", ChoicesPage.of("/p/x", REQUEST, preview)))
        .contains("name=\"requester:case:T-1\"", "Bo &lt;Reed&gt;")
        .doesNotContain(" checked");
    assertThat(rendered("subjectaccess/download.vm", DownloadPage.of("/p/x", REQUEST, preview)))
        .contains(
            "name=\"disclose:case:T-1/relative-2\"",
            "Cy &lt;Reed&gt;",
            "value=\"CONSENT\"",
            "everyone’s details are left out",
            "Read the copy before you send it",
            "Download the redacted copy")
        .doesNotContain(" selected");
    Selection sent =
        new SubjectAccessForm(
                TestPageRenderer.formData(
                    "names",
                    "Bo Reed",
                    "requester:case:T-1",
                    "relative-1",
                    "disclose:a",
                    "CONSENT",
                    "disclose:b",
                    ""))
            .selection();
    assertThat(sent.requesters().values()).containsExactly("relative-1");
    assertThat(sent.inclusions()).containsOnlyKeys("a");
  }

  @Test
  void suggest_redacting_the_family_but_not_the_professionals() {
    BundlePreview preview =
        new BundlePreview(
            List.of(new BundlePreview.FileLine("f1", "Notes.pdf", "1 MB", "T-1", true)),
            List.of("Bo <Reed>", "Cy Reed"),
            List.of("Dr Lee"),
            List.of(),
            List.of("T-1 is also about Bo <Reed>."),
            List.of(),
            List.of());

    assertThat(rendered("subjectaccess/choose.vm", ChoicesPage.of("/p/x", REQUEST, preview)))
        .contains(
            "id=\"omit-1\" name=\"omit\"",
            "T-1, 1 MB",
            "T-1 is also about Bo &lt;Reed&gt;.",
            "value=\"Bo &lt;Reed&gt;\" checked",
            "id=\"name-2\" name=\"redact\"",
            "id=\"professional-1\" name=\"redact\"")
        .doesNotContain("value=\"Dr Lee\" checked");
  }
}
