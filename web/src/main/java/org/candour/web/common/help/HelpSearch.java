package org.candour.web.common.help;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.candour.application.common.search.EnglishWords;
import org.candour.application.common.search.SectionIndex;
import org.candour.application.common.search.Synonyms;
import org.candour.application.common.search.Wording;

/**
 * Searches every guide that the index links to.
 *
 * <p>Someone may type a name, so a query is never stored, logged or put in an exception.
 */
final class HelpSearch {
  private static final int MAX_QUERY_LENGTH = 200;
  private static final int MAX_RESULTS = 10;
  private static final String SYNONYMS = "/help-synonyms.txt";

  private final List<HelpSection> sections = new ArrayList<>();

  /** The address of each section's page, in the same order. */
  private final List<String> pageUrls = new ArrayList<>();

  private final SectionIndex index;
  private final Synonyms synonyms = readSynonyms();

  /** Holds the one instance, so that the first search builds the index and start-up does not. */
  private static final class OnFirstUse {
    static final HelpSearch INSTANCE = new HelpSearch();
  }

  private HelpSearch() {
    List<String> topics = new ArrayList<>(read(HelpPage.INDEX).linkedTopics());
    topics.add(HelpPage.INDEX);
    for (String topic : topics) {
      for (HelpSection section : read(topic).sections()) {
        sections.add(section);
        pageUrls.add("/help/" + topic);
      }
    }
    index = new SectionIndex(sections);
  }

  private static HelpMarkdown read(String topic) {
    return HelpMarkdown.of(topic).orElseThrow();
  }

  static Synonyms readSynonyms() {
    try (InputStream rules = HelpSearch.class.getResourceAsStream(SYNONYMS)) {
      return new Synonyms(
          new InputStreamReader(Objects.requireNonNull(rules), StandardCharsets.UTF_8));
    } catch (IOException | ParseException e) {
      throw new IllegalStateException("Cannot read " + SYNONYMS, e);
    }
  }

  /** Returns the sections that best answer a query, or says how to put the query right. */
  static HelpResults search(String typed) {
    String query = typed.strip();
    if (query.length() > MAX_QUERY_LENGTH) {
      return HelpResults.refused(
          query, "Shorten your search to " + MAX_QUERY_LENGTH + " characters or fewer");
    }
    Wording wording = EnglishWords.wording(query);
    if (wording.stems().isEmpty()) {
      return HelpResults.refused(query, "Enter a word for what you need help with");
    }
    return new HelpResults(query, "", OnFirstUse.INSTANCE.find(query, wording));
  }

  private List<HelpResults.Result> find(String query, Wording typed) {
    Wording reworded = synonyms.reword(query);
    List<String> stems = Stream.concat(typed.stems().stream(), reworded.stems().stream()).toList();
    List<HelpResults.Result> results = new ArrayList<>();
    for (int position : index.rank(typed, reworded, MAX_RESULTS)) {
      HelpSection section = sections.get(position);
      results.add(
          new HelpResults.Result(
              section.link(pageUrls.get(position)),
              section.title(),
              Excerpt.of(section.passages(), stems)));
    }
    return results;
  }
}
