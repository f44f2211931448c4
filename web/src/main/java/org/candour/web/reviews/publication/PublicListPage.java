package org.candour.web.reviews.publication;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.application.reviews.publication.PublicPageService;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/** View model of a partnership's public list of releases, by year. */
public record PublicListPage(
    List<Link> kinds, List<Link> years, List<Link> themes, List<Year> groups, String referHref) {
  private static final int EXCERPT = 280;

  /** The releases of one year. */
  public record Year(int year, List<Entry> entries) {}

  /** One release in the list. */
  public record Entry(String title, String href, String kind, String date, String excerpt) {}

  /** Lists the releases of a kind, year and theme. An empty filter selects all. */
  static PublicListPage of(PublicPageService.Site site, String kind, String year, String theme) {
    Map<String, String> themes = new LinkedHashMap<>();
    site.themes().all().stream()
        .filter(
            each ->
                site.releases().stream()
                    .anyMatch(release -> site.themes().includes(release.themes(), each.id())))
        .forEach(each -> themes.put(each.id(), each.name()));
    String base = PublicationUrls.site(site.partnership());
    Map<Integer, List<Entry>> byYear = new TreeMap<>(Comparator.reverseOrder());
    Map<String, String> kinds = new TreeMap<>();
    Map<String, String> years = new TreeMap<>(Comparator.reverseOrder());
    for (ReleaseRow release : site.releases()) {
      String releaseKind = release.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
      String releaseYear = Integer.toString(release.date().getYear());
      kinds.put(releaseKind, release.kind().label());
      years.put(releaseYear, releaseYear);
      if ((kind.isEmpty() || kind.equals(releaseKind))
          && (year.isEmpty() || year.equals(releaseYear))
          && (theme.isEmpty() || site.themes().includes(release.themes(), theme))) {
        byYear
            .computeIfAbsent(release.date().getYear(), key -> new ArrayList<>())
            .add(entry(site, release));
      }
    }
    return new PublicListPage(
        filter("All kinds", kinds, kind, value -> url(base, value, year, theme)),
        filter("All years", years, year, value -> url(base, kind, value, theme)),
        themes.isEmpty() && theme.isEmpty()
            ? List.of()
            : links("All themes", themes, theme, value -> url(base, kind, year, value)),
        byYear.entrySet().stream()
            .map(group -> new Year(group.getKey(), group.getValue()))
            .toList(),
        site.takesReferrals() ? base + "/refer" : "");
  }

  private static Entry entry(PublicPageService.Site site, ReleaseRow release) {
    return new Entry(
        release.title(),
        PublicationUrls.publicRelease(site.partnership(), release.id()),
        release.kind().label(),
        LondonTime.format(release.date()),
        excerpt(release.summary()));
  }

  /** Returns the first paragraph, cut at a word if it is long. */
  static String excerpt(String summary) {
    String first = summary.lines().findFirst().orElse("");
    int cut = first.lastIndexOf(' ', EXCERPT);
    return first.length() <= EXCERPT || cut < 0 ? first : first.substring(0, cut) + "…";
  }

  private static List<Link> filter(
      String all, Map<String, String> options, String chosen, UnaryOperator<String> url) {
    return options.size() < 2 && chosen.isEmpty() ? List.of() : links(all, options, chosen, url);
  }

  private static List<Link> links(
      String all, Map<String, String> options, String chosen, UnaryOperator<String> url) {
    return Stream.concat(Stream.of(Map.entry("", all)), options.entrySet().stream())
        .map(
            option ->
                new Link(
                    option.getValue(), url.apply(option.getKey()), option.getKey().equals(chosen)))
        .toList();
  }

  private static String url(String base, String kind, String year, String theme) {
    String query =
        (kind.isEmpty() ? "" : "&kind=" + Urls.encode(kind))
            + (year.isEmpty() ? "" : "&year=" + Urls.encode(year))
            + (theme.isEmpty() ? "" : "&theme=" + Urls.encode(theme));
    return base + query.replaceFirst("&", "?");
  }
}
