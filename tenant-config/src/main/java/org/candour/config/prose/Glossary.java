package org.candour.config.prose;

import java.util.List;
import java.util.Optional;

/** A titled list of the names and settings that the chapters use, with their meanings. */
public record Glossary(String id, String title, List<Term> terms) {
  public Glossary {
    terms = List.copyOf(terms);
  }

  /**
   * A name or setting and its meaning.
   *
   * @param reading the interpretation adopted where the source document is unclear, for the
   *     partnership to confirm
   * @param at the document path that it comes from
   */
  public record Term(String name, String means, Optional<String> reading, String at) {
    static Term of(String name, String means, String at) {
      return new Term(name, means, Optional.empty(), at);
    }
  }
}
