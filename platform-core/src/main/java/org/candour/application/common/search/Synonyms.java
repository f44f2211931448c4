package org.candour.application.common.search;

import java.io.IOException;
import java.io.Reader;
import java.text.ParseException;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.LowerCaseFilter;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.Tokenizer;
import org.apache.lucene.analysis.en.EnglishPossessiveFilter;
import org.apache.lucene.analysis.en.PorterStemFilter;
import org.apache.lucene.analysis.pattern.PatternReplaceFilter;
import org.apache.lucene.analysis.standard.StandardTokenizer;
import org.apache.lucene.analysis.synonym.SolrSynonymParser;
import org.apache.lucene.analysis.synonym.SynonymGraphFilter;
import org.apache.lucene.analysis.synonym.SynonymMap;

/**
 * Puts a question into a manual's own words, with Lucene's synonym filter. Threads can share it.
 *
 * <p>The filter compares stems, so a rule for "log in" covers "logging in" too. It runs before the
 * commonest words are left out, because they tell "log in" from "log out".
 */
public final class Synonyms {
  /** The American ending of "organize", "organization" and "analyze", but not of "size". */
  private static final Pattern AMERICAN_Z = Pattern.compile("(?<=[a-z]{3}[iy])z(?=e|ing|a)");

  private final Analyzer analyzer;
  private final Set<String> commonest = EnglishWords.commonestStems();

  /**
   * Reads rules in Solr's format, each with one replacement: {@code login, log in => sign in}.
   *
   * @throws ParseException if a rule is malformed
   */
  public Synonyms(Reader rules) throws IOException, ParseException {
    try (Analyzer stems = stemming(UnaryOperator.identity())) {
      SolrSynonymParser parser = new SolrSynonymParser(true, false, stems);
      parser.parse(rules);
      SynonymMap map = parser.build();
      analyzer = stemming(tokens -> new SynonymGraphFilter(tokens, map, false));
    }
  }

  /** Returns a question with British spellings, and with the rules' replacements made. */
  public Wording reword(String question) {
    List<String> all =
        EnglishWords.split(question, analyzer).stream().map(EnglishWords.Word::stem).toList();
    return Wording.of(all, position -> !commonest.contains(all.get(position)));
  }

  /** Stems words as {@link EnglishWords} does, so that they match the index. */
  private static Analyzer stemming(UnaryOperator<TokenStream> lastFilter) {
    return new Analyzer() {
      @Override
      protected TokenStreamComponents createComponents(String field) {
        Tokenizer words = new StandardTokenizer();
        TokenStream lowerCase = new LowerCaseFilter(new EnglishPossessiveFilter(words));
        TokenStream british = new PatternReplaceFilter(lowerCase, AMERICAN_Z, "s", false);
        return new TokenStreamComponents(words, lastFilter.apply(new PorterStemFilter(british)));
      }
    };
  }
}
