package org.candour.web.cases.referral;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.web.CasePageFixture;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormRefillFixture;
import org.jsoup.Connection.KeyVal;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.FormElement;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
@DisplayName("A referral submitted after the session expired")
class SavedReferralFormTest {

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void is_shown_again_as_the_page_shows_it_after_a_mistake(CasePageFixture scenes) {
    String blank = page(scenes, FormData.empty());
    Map<String, List<String>> sent = answers(blank);
    assertTrue(!sent.isEmpty(), blank);

    FormData typed = FormData.empty();
    typed.fields().putAll(sent);
    Map<String, List<String>> expected = shown(page(scenes, typed));
    String action = form(blank).attr("action");
    Map<String, List<String>> refilled = shown(FormRefillFixture.page(blank, action, sent));
    expected.keySet().retainAll(refilled.keySet());
    assertEquals(expected, refilled);
  }

  private static String page(CasePageFixture scenes, FormData formData) {
    var outline =
        new ReferralOutline(
            new ReferralForm(scenes.type, scenes.caller(), formData, Optional.empty()));
    List<ReferralStep> path = outline.mainPath();
    return ReferralSectionsTest.html(outline, path.get(path.size() - 1).slug());
  }

  private static FormElement form(String page) {
    Document parsed = Jsoup.parse(page);
    parsed.select("[type=hidden]").remove();
    return (FormElement) Jsoup.parse(parsed.outerHtml()).expectFirst("main form");
  }

  /** Answers every question, with its last option if it has any. */
  private static Map<String, List<String>> answers(String page) {
    Map<String, List<String>> sent = new LinkedHashMap<>();
    for (Element control : form(page).select("input, textarea, select")) {
      String name = control.attr("name");
      if (control.is("[type=checkbox]")) {
        sent.computeIfAbsent(name, key -> new ArrayList<>()).add(control.val());
      } else if (control.is("select, [type=radio]")) {
        sent.put(name, List.of(control.select("[value]").last().val()));
      } else {
        sent.put(name, List.of("“Words” & <more> of " + name));
      }
    }
    return sent;
  }

  private static Map<String, List<String>> shown(String page) {
    return form(page).formData().stream()
        .collect(
            Collectors.groupingBy(
                KeyVal::key, Collectors.mapping(KeyVal::value, Collectors.toList())));
  }
}
