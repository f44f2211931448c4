package org.candour.web.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.config.BundledFrameworks;
import org.candour.config.FrameworkReader;
import org.candour.config.UploadContext;
import org.candour.config.prose.PlainPolicy;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Rule;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.web.CasePageFixture;
import org.candour.web.Sample;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.RuleLink;
import org.candour.web.policy.PolicyListPage.Item;
import org.candour.web.policy.PolicyPage.WarningView;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("sampled")
@DisplayName("The policy pages")
class PolicyPageTest {
  private static final String URL = "/p/any/policy";
  private static final Pattern ID = Pattern.compile(" id=\"([^\"]+)\"");
  private static final Pattern SECTION = Pattern.compile("\\?section=([^\"#]+)\"");
  private static final Pattern DEEP_LINK = Pattern.compile("\\?section=([^\"#]+#[^\"]+)\"");
  private static final Map<PartnershipId, Framework> FRAMEWORKS = BundledFrameworks.all();
  private static final Framework MK = FRAMEWORKS.get(new PartnershipId("mk-together"));
  private static final Map<PartnershipId, PlainPolicy> PROSE = new HashMap<>();
  private static final Caller CALLER = CasePageFixture.any().caller();

  static Stream<Framework> frameworks() {
    return FRAMEWORKS.values().stream();
  }

  static Stream<Framework> sample() {
    return Sample.last(frameworks());
  }

  @ParameterizedTest
  @MethodSource("sample")
  void lead_from_the_index_to_every_rule_on_short_pages(Framework framework) {
    Map<String, String> pages = crawl(reader(framework));
    String topics =
        String.join(
            "", pages.values().stream().filter(html -> html.contains("cd-clause")).toList());

    for (Rule rule : framework.rules().values()) {
      assertThat(topics.contains(rule.text())).as(rule.text()).isTrue();
      assertThat(topics.contains(rule.cites().displayText())).as(rule.id().value()).isTrue();
      rule.assumed().ifPresent(note -> assertThat(topics.contains(note)).as(note).isTrue());
    }
    pages.forEach(
        (section, html) -> {
          assertThat(found(ID, html)).as(section).doesNotHaveDuplicates();
          assertThat(html.split("class=\"cd-clause\"", -1)).as(section).hasSizeLessThan(25);
          for (String link : found(DEEP_LINK, html)) {
            String[] target = link.split("#", -1);
            assertThat(pages.get(target[0])).as(link).contains(" id=\"" + target[1] + "\"");
          }
        });
  }

  @ParameterizedTest
  @MethodSource("sample")
  void keep_every_anchor_of_the_whole_policy_on_the_index(Framework framework) {
    PolicyReader reader = reader(framework);
    List<String> whole = found(ID, html(reader, PolicyReader.WHOLE, ""));

    assertThat(whole)
        .doesNotHaveDuplicates()
        .containsAll(framework.rules().keySet().stream().map(RuleLink::anchor).toList());
    assertThat(found(ID, html(reader, "", ""))).containsAll(whole);
  }

  @Test
  void list_the_steps_of_a_review_with_their_deadlines() {
    PolicyReader.View view = open(reader(MK), "review-child-rapid-review", "");

    assertThat(((PolicyTopicPage) view.model()).children())
        .filteredOn(child -> child.href().endsWith("-agency-information"))
        .singleElement()
        .satisfies(step -> assertThat(step.summary()).contains("10 working days"));
  }

  @Test
  void list_case_reviews_first_and_other_business_apart() {
    List<PolicyPage.Group> groups = ((PolicyPage) open(reader(MK), "", "").model()).groups();

    assertThat(groups.get(0).links())
        .extracting(Link::href)
        .contains(URL + "?section=review-child-rapid-review")
        .doesNotContain(URL + "?section=review-multi-agency-audit");
    assertThat(groups)
        .filteredOn(group -> group.title().equals("Other business"))
        .flatExtracting(PolicyPage.Group::links)
        .extracting(Link::text)
        .contains("Financial risk", "Partnership bulletin");
  }

  @Test
  void open_a_diagram_on_its_stages_which_hold_every_step_once() {
    Document page = Jsoup.parse(html(reader(MK), "review-child-rapid-review", ""));

    assertThat(page.select("ol.cd-path-stages summary")).hasSize(7);
    assertThat(page.select(".cd-canvas details[open]")).isEmpty();
    assertThat(page.select(".cd-path-stage .cd-step"))
        .hasSize(MK.pathway("child-rapid-review").orElseThrow().steps().size() + 1);
    assertThat(page.select("#step-national-panel-notice").text())
        .contains("National rule", "5 working days");
    assertThat(page.select(".cd-canvas").text())
        .contains("After the referral")
        .doesNotContain("Not set", "Starts after");
  }

  @Test
  void lead_from_a_step_to_its_review_and_neighbours() {
    PolicyReader.View view = open(reader(MK), "review-child-rapid-review-referral", "");
    PolicyTopicPage page = (PolicyTopicPage) view.model();

    assertThat(page.previous())
        .extracting(Link::href)
        .containsExactly(URL + "?section=review-child-rapid-review-tests");
    assertThat(page.next())
        .extracting(Link::href)
        .containsExactly(URL + "?section=review-child-rapid-review-referral-form");
    assertThat(html(reader(MK), "review-child-rapid-review-referral", ""))
        .contains("?section=review-child-rapid-review\"");
  }

  @Test
  void find_words_that_are_split_between_a_title_and_a_sentence() {
    assertThat(search("QUORUM: review group?").get(0).href())
        .isEqualTo(URL + "?section=body-review-group#rule-MK-C-10");
  }

  @Test
  void find_a_rule_by_its_number() {
    assertThat(search("mk-h-06"))
        .extracting(Item::href)
        .containsExactly(URL + "?section=review-child-rapid-review-recommendation#rule-MK-H-06");
  }

  @Test
  void limit_a_broad_search() {
    assertThat(search("the")).hasSize(20);
  }

  @ParameterizedTest
  @ValueSource(strings = {"<script>zebra", "(((", "quorum zebra"})
  void say_when_nothing_matches_without_echoing_markup(String query) {
    assertThat(html(reader(MK), "", query))
        .contains("No sections match")
        .doesNotContain("<script>zebra");
    assertThat(open(reader(MK), "", query).page().title()).doesNotContain(query);
  }

  @Test
  void have_no_page_for_an_unknown_section() {
    assertThat(reader(MK).open(Page.plain("Policy"), "missing", "")).isEmpty();
  }

  @Test
  void show_the_validation_warnings() {
    PartnershipId dudley = new PartnershipId("dudley");
    byte[] text = BundledFrameworks.text(dudley);
    List<WarningView> warnings =
        WarningView.all(
            new String(text, StandardCharsets.UTF_8),
            new FrameworkReader()
                .read(text, UploadContext.to(dudley, LocalDate.of(2099, 1, 1)))
                .warnings());
    PolicyReader reader = reader(FRAMEWORKS.get(dudley), "", warnings);

    assertThat(warnings).isNotEmpty();
    assertThat(found(SECTION, html(reader, "", ""))).contains(PolicyReader.WARNINGS);
    assertThat(html(reader, PolicyReader.WARNINGS, ""))
        .contains(warnings.stream().map(WarningView::message).toList());
  }

  @Test
  void say_when_the_next_version_takes_effect() {
    assertThat(html(reader(MK, PolicyPage.next(MK), List.of()), "", ""))
        .contains("Version " + MK.version() + " takes effect on ");
    assertThat(html(reader(MK), "", "")).doesNotContain("takes effect on");
  }

  @Test
  void are_linked_only_from_pages_of_a_partnership() {
    assertThat(Page.of(CALLER, MenuSection.CASES, "Case").policy()).startsWith("/p/");
    assertThat(Page.plain("Problem").policy()).doesNotStartWith("/");
  }

  /** Returns every page that links lead to from the index, by section, except the print view. */
  private static Map<String, String> crawl(PolicyReader reader) {
    Map<String, String> pages = new HashMap<>();
    Deque<String> queue = new ArrayDeque<>(List.of(""));
    while (!queue.isEmpty()) {
      String section = queue.remove();
      if (!pages.containsKey(section) && !section.equals(PolicyReader.WHOLE)) {
        String html = html(reader, section, "");
        pages.put(section, html);
        // Shortcuts are hidden, so a reader cannot follow them.
        queue.addAll(found(SECTION, html.replaceAll("cd-policy-shortcut.*", "")));
      }
    }
    return pages;
  }

  private static List<Item> search(String query) {
    return ((PolicyListPage) open(reader(MK), "", query).model()).items();
  }

  private static PolicyReader reader(Framework framework) {
    return reader(framework, "", List.of());
  }

  private static PolicyReader reader(Framework framework, String next, List<WarningView> warnings) {
    return new PolicyReader(
        CALLER,
        PROSE.computeIfAbsent(framework.partnership(), id -> PlainPolicy.of(framework)),
        Optional.of(framework),
        URL,
        "",
        () -> new PolicyReader.Header(next, List.of(), ""),
        () -> warnings);
  }

  private static PolicyReader.View open(PolicyReader reader, String section, String query) {
    return reader
        .open(Page.of(CALLER, MenuSection.POLICY, PolicyPage.TITLE), section, query)
        .orElseThrow();
  }

  private static String html(PolicyReader reader, String section, String query) {
    PolicyReader.View view = open(reader, section, query);
    return TestPageRenderer.page(view.template(), view.page(), view.model())
        .replace("&#39;", "'")
        .replace("&quot;", "\"");
  }

  private static List<String> found(Pattern pattern, String html) {
    return pattern.matcher(html).results().map(match -> match.group(1)).toList();
  }
}
