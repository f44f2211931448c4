package org.candour.domain.criteria;

import java.util.Optional;

/**
 * The statutory review to which an outcome leads. A framework declares it with {@code leads to}.
 */
public enum StatutoryReview {
  CHILD("child review"),
  ADULT("adult review"),
  DOMESTIC_ABUSE("domestic abuse death review"),
  OTHER("another statutory review");

  private final String keyword;

  StatutoryReview(String keyword) {
    this.keyword = keyword;
  }

  public String keyword() {
    return keyword;
  }

  /**
   * Returns the concept of the review types with which it is compared. A child's review is compared
   * under the type that decides on it.
   */
  public Optional<String> concept() {
    return this == ADULT || this == DOMESTIC_ABUSE ? Optional.of(keyword) : Optional.empty();
  }
}
