package org.candour.web.cases.family;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.relativeAdded;
import static org.candour.web.TestPageRenderer.formData;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.FamilyCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.FamilyEvent;
import org.candour.web.CasePageFixture;
import org.candour.web.PathwayCaseFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.family.FamilyController.RemoveRelativePage;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
class FamilyPagesTest {
  private static final Value NOT_KNOWN = new Value.NotKnown();

  private final PathwayCaseFixture fixture =
      new PathwayCaseFixture()
          .does(
              "manager",
              new FamilyEvent.RelativeAdded(
                  "relative-1",
                  Map.of(
                      "name",
                      new Value.Text("Ann <Reed>"),
                      "relationship",
                      new Value.Choice("mother"),
                      "do-not-contact",
                      new Value.YesNo(true))),
              new FamilyEvent.RelativeAdded(
                  "relative-2",
                  Map.of(
                      "relationship",
                      new Value.Choice("partner"),
                      "related-to",
                      new Value.Choice("relative-1"))));

  private static String render(String template, CaseView view, Object model) {
    return TestPageRenderer.page(
        "family/" + template + ".vm", CaseHeader.subpage(view, "Family"), model);
  }

  private FamilyMemberForm form(String member, String... namesAndValues) {

    CaseView view = fixture.view("manager");
    return new FamilyMemberForm(view, view.family().member(member), formData(namesAndValues));
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void render_for_every_review_type_before_any_family_is_recorded(CasePageFixture scenes) {
    CaseView view = scenes.view();
    FamilyMemberForm subject =
        new FamilyMemberForm(view, Optional.of(view.family().subject()), FormData.empty());

    assertThat(render("family", view, FamilyPage.of(view, ChronologyFilter.none(), "")))
        .contains("No family or household members");
    assertThat(render("member", view, subject.page(List.of())))
        .contains("detail-disability")
        .doesNotContain("detail-name");
  }

  @Test
  void show_the_family_as_a_genogram_and_as_a_list() {
    CaseView view = fixture.view("manager");
    FamilyPage page = FamilyPage.of(view, ChronologyFilter.none(), "");

    assertThat(render("family", view, page))
        .contains("<svg xmlns", "Do not contact")
        .doesNotContain("<Reed>");
    assertThat(render("list", view, page))
        .contains("Mother’s partner", "Name not known", "/members/relative-2/remove");
    assertThat(
            render("remove", view, RemoveRelativePage.of(view, view.family().relatives().get(0))))
        .contains("<li>Name not known</li>");
  }

  @Test
  void only_the_business_unit_is_offered_changes() {
    assertThat(FamilyPage.addUrl(fixture.view("manager"))).isNotEmpty();
    assertThat(FamilyPage.addUrl(fixture.view("director"))).isEmpty();
  }

  @Test
  void a_new_mark_needs_an_answer_about_the_address_and_none_is_preselected() {
    FamilyMemberForm marked = form("relative-2", "detail-do-not-contact", "yes");
    FamilyMemberForm answered =
        form("relative-2", "detail-do-not-contact", "yes", "detail-hide-address", "no");

    assertThat(marked.errors()).singleElement().asString().contains("detail-hide-address");
    assertThat(answered.errors()).isEmpty();
    assertThat(answered.command())
        .contains(
            new FamilyCommand.ChangeFamilyMember(
                "relative-2",
                Map.of(
                    "do-not-contact",
                    new Value.YesNo(true),
                    "hide-address",
                    new Value.YesNo(false))));
    assertThat(form("relative-1", "detail-note", "Moved").errors()).isEmpty();
    assertThat(render("member", fixture.view("manager"), form("relative-1").page(List.of())))
        .contains("Would anyone be in danger", "The address is hidden now")
        .doesNotContainPattern("<input[^>]*detail-hide-address[^>]*checked");
  }

  @Test
  void a_change_saves_only_what_was_edited_or_cleared() {
    FamilyMemberForm form =
        form(
            "relative-1",
            "detail-name",
            "Ann <Reed>",
            "detail-related-to",
            "subject",
            "detail-do-not-contact",
            "",
            "detail-note",
            "Moved");

    assertThat(form.command())
        .contains(
            new FamilyCommand.ChangeFamilyMember(
                "relative-1",
                Map.of("do-not-contact", NOT_KNOWN, "note", new Value.Text("Moved"))));
  }

  @Test
  void a_change_to_a_detail_that_a_colleague_has_changed_is_a_conflict() {
    String shown = form("relative-1").page(List.of()).fingerprints();
    fixture.does(
        "manager",
        new FamilyEvent.FamilyMemberChanged(
            "relative-1", Map.of("name", new Value.Text("Anne Reed"))));

    assertThat(form("relative-1", "shown", shown, "detail-name", "Anna Reed").conflicts())
        .hasSize(1);
    assertThat(form("relative-1", "shown", shown, "detail-name", "Ann <Reed>").command()).isEmpty();
  }

  @Test
  void a_relationship_to_a_removed_person_is_not_moved_to_the_subject() {
    fixture.does("manager", new FamilyEvent.RelativeRemoved("relative-1"));

    assertThat(render("member", fixture.view("manager"), form("relative-2").page(List.of())))
        .contains("<option value=\"relative-1\" selected>");
  }

  @Test
  void with_several_subjects_a_relationship_says_whose_it_is() {
    fixture.does(
        "manager",
        relativeAdded("relative-3", "Sam Finch"),
        new FamilyEvent.SubjectRecorded("relative-3", Map.of()));
    CaseView view = fixture.view("manager");

    assertThat(form("", "detail-relationship", "son").errors())
        .extracting(FieldError::control)
        .containsExactly("detail-related-to");
    assertThat(form("relative-1", "detail-related-to", "subject").command())
        .contains(
            new FamilyCommand.ChangeFamilyMember(
                "relative-1", Map.of("related-to", new Value.Choice("subject"))));
    assertThat(render("family", view, FamilyPage.of(view, ChronologyFilter.none(), "")))
        .contains("id=\"about-2\"", "Mother, not recorded whose");
  }
}
