package org.candour.web.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.config.BundledFrameworks;
import org.candour.config.FrameworkReader;
import org.candour.config.UploadContext;
import org.candour.config.prose.PlainPolicy;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.RuleLink;
import org.candour.web.policy.PolicyPage.WarningView;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The page of the policy")
class PolicyPageTest {
  private static final Pattern ID = Pattern.compile(" id=\"([^\"]+)\"");
  private static final Pattern HERE = Pattern.compile(" href=\"#([^\"]+)\"");

  static Stream<Framework> frameworks() {
    return BundledFrameworks.all().values().stream();
  }

  private static String page(Framework framework) {
    return page(framework, "");
  }

  private static String page(Framework framework, String next) {
    CasePageFixture scene =
        CasePageFixture.all().filter(s -> s.framework.equals(framework)).findFirst().orElseThrow();
    return TestPageRenderer.page(
        "policy/policy.vm",
        Page.of(scene.caller(), MenuSection.POLICY, PolicyPage.TITLE),
        PolicyPage.of(PlainPolicy.of(framework), next, WARNINGS));
  }

  private static final List<WarningView> WARNINGS =
      BundledFrameworks.partnerships().stream()
          .flatMap(partnership -> warnings(partnership).stream())
          .toList();

  private static List<WarningView> warnings(PartnershipId partnership) {
    byte[] text = BundledFrameworks.text(partnership);
    UploadContext posted = UploadContext.to(partnership, LocalDate.of(2099, 1, 1));
    return WarningView.all(
        new String(text, StandardCharsets.UTF_8),
        new FrameworkReader().read(text, posted).warnings());
  }

  @ParameterizedTest
  @MethodSource("frameworks")
  void shows_the_validation_warnings(Framework framework) {
    assertFalse(WARNINGS.isEmpty());
    String html = page(framework);
    assertTrue(html.contains("To look at in your document"));
    String text = html.replace("&#39;", "'");
    WARNINGS.forEach(w -> assertTrue(text.contains(w.says()), w.says()));
  }

  @ParameterizedTest
  @MethodSource("frameworks")
  void says_from_when_another_version_applies_and_what_changes(Framework framework) {
    String next = PolicyPage.next(framework);
    assertTrue(next.startsWith("Version " + framework.version() + " takes effect on "), next);
    assertTrue(page(framework, next).contains("stay on the version that they began under"));
    assertFalse(page(framework).contains("takes effect on"));
  }

  private static Set<String> found(Pattern what, String html) {
    Set<String> all = new TreeSet<>();
    Matcher m = what.matcher(html);
    while (m.find()) {
      all.add(m.group(1));
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("frameworks")
  void has_an_anchor_for_every_rule_and_no_dangling_links(Framework framework) {
    String html = page(framework);
    Set<String> ids = found(ID, html);
    framework.rules().keySet().forEach(id -> assertTrue(ids.contains(RuleLink.anchor(id)), id));
    Set<String> lost = found(HERE, html);
    lost.removeAll(ids);
    assertEquals(Set.of(), lost);
  }

  @ParameterizedTest
  @MethodSource("frameworks")
  void has_no_id_twice(Framework framework) {
    Set<String> seen = new HashSet<>();
    Matcher ids = ID.matcher(page(framework));
    while (ids.find()) {
      assertTrue(seen.add(ids.group(1)), ids.group(1));
    }
  }

  @ParameterizedTest
  @MethodSource("frameworks")
  void shows_the_text_source_and_level_of_every_rule(Framework framework) throws IOException {
    String html = page(framework).replace("&#39;", "'").replace("&quot;", "\"");
    Files.writeString(
        Path.of("target", "policy-" + framework.partnership().value() + ".html"), html);
    framework
        .rules()
        .values()
        .forEach(
            rule -> {
              assertTrue(html.contains(rule.says()), rule.says());
              assertTrue(html.contains(rule.cites().words()), rule.cites().words());
              rule.assumed().ifPresent(reading -> assertTrue(html.contains(reading), reading));
            });
  }

  @Test
  void leads_to_a_rule_from_where_it_is_shown() {
    CasePageFixture scene = CasePageFixture.all().findFirst().orElseThrow();
    Page page = Page.of(scene.caller(), MenuSection.CASES, "Case");
    assertTrue(page.policy().startsWith("/p/"), page.policy());
    assertFalse(Page.plain("Problem").policy().startsWith("/"));
  }
}
