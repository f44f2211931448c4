package org.candour.deploy.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fetches the everyday pages of each partnership, and opens one of each kind in the browser. */
@DisplayName("The pages")
@Tag("long")
class PagesIT extends AbstractPageSweep {
  private static final String DOORS = "section.cd-door:not([aria-labelledby='p-service'])";

  private static final List<String> OF_A_PARTNERSHIP =
      List.of(
          "/work",
          "/work?whose=all",
          "/account",
          "/cases",
          "/actions",
          "/meetings",
          "/meetings/call",
          "/ask-access",
          "/refer",
          "/settings",
          "/people",
          "/people/seats",
          "/people/readings",
          "/people/import",
          "/refusals",
          "/history",
          "/history/import/actions",
          "/history/removal",
          "/policy",
          "/scrutiny");

  private static final List<String> OF_A_CASE =
      List.of(
          "",
          "/history",
          "/history/2",
          "/facts",
          "/manage",
          "/access",
          "/conflict",
          "/lead",
          "/steps",
          "/known",
          "/meetings",
          "/documents",
          "/log",
          "/readings");

  @Test
  void load_in_every_partnership_and_each_kind_is_accessible_and_suits_a_phone() {
    Set<String> kinds = new HashSet<>();
    List<String> firstUsers =
        fetch("/sign-in").select(DOORS + " li:first-child .cd-door__name").eachText();
    assertThat(firstUsers).hasSizeGreaterThanOrEqualTo(4);
    for (String name : firstUsers) {
      signedIn("", name);
      assertThat(page.url()).endsWith("/work");
      for (String url : urls(page.url().replaceFirst("/work$", ""))) {
        if (kinds.add(kind(url, fetch(url)))) {
          check(url);
        }
      }
    }
    signedIn("mk-together", "Grace Adeyemi");
    checkAll("/sessions", "/p/mk-together/people/retention?who=tom-ferris");
  }

  @Test
  void that_change_a_case_or_a_person_are_accessible_and_suit_a_phone() {
    String aCase = demoCase(signedIn("mk-together", "Grace Adeyemi"), "Kayla Brennan");
    Stream.of(
            "/family",
            "/family/add",
            "/family/list",
            "/history/2/correct",
            "/reviews/open",
            "/reviews/review-1/agencies",
            "/reviews/review-1/report",
            "/set-aside")
        .forEach(path -> check(aCase + path));
    String item = links(aCase + "/meetings", "main a[href*='/items/']").findFirst().orElseThrow();
    Stream.of("/move", "/call-off").forEach(path -> check(item.replaceFirst("/items/.*", path)));
    Stream.of(
            "/letterhead",
            "/people/name",
            "/people/history",
            "/people/person?who=tom-ferris",
            "/people/appoint?who=tom-ferris")
        .forEach(path -> check("/p/mk-together" + path));
  }

  private List<String> urls(String base) {
    List<String> all = new ArrayList<>();
    OF_A_PARTNERSHIP.forEach(path -> all.add(base + path));
    for (String aCase : links(base + "/cases", "tbody th a").limit(1).toList()) {
      OF_A_CASE.forEach(path -> all.add(aCase + path));
      links(aCase + "/steps", ".cd-steps a").forEach(all::add);
      links(aCase + "/documents", "a[href*='/papers/']").forEach(all::add);
    }
    all.add(links(base + "/history", "tbody th a").reduce((link, next) -> next).orElseThrow());
    links(base + "/meetings", ".cd-meetings a").forEach(all::add);
    for (String group : links(base + "/meetings", "a[href*='/groups/']").toList()) {
      all.add(group);
      links(group, "a[href*='/duties/']").forEach(all::add);
    }
    links(base + "/refer", ".cd-rows > li > a").forEach(all::add);
    // Links to the policy's rules differ only in their fragment, and are one page.
    return all.stream().map(url -> url.replaceFirst("#.*", "")).distinct().toList();
  }

  /** A policy decides what a form asks, so the types of field tell pages of one route apart. */
  private static String kind(String url, Document content) {
    String route =
        url.replaceFirst("^(http://[^/]+)?/p/[^/]+", "")
            .replaceFirst("[?].*", "")
            .replaceFirst("^/meetings/[^/]+/", "/meetings/")
            .replaceAll("/(cases|groups|duties|refer|steps|meetings|reviews|papers)/[^/]+", "/$1/x")
            .replaceFirst("^/history/(?!import|removal).*", "/history/x");
    return route
        + content.select("main :is(input, select, textarea)").stream()
            .map(field -> field.tagName() + field.attr("type"))
            .distinct()
            .sorted()
            .toList();
  }

  private Stream<String> links(String url, String selector) {
    return fetch(url).select(selector).eachAttr("href").stream();
  }

  private Document fetch(String url) {
    APIResponse response = page.request().get(url);
    assertThat(response.status()).as(url).isEqualTo(200);
    return Jsoup.parse(response.text());
  }
}
