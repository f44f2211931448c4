package org.candour.config.parser;

/** The kinds of item that a framework declares in one section and refers to in others. */
public enum SymbolKind {
  DOCUMENT("documents", "document"),
  TAG("tags", "tag"),
  AGENCY("agencies", "agency"),
  POST("posts", "post"),
  BODY("bodies", "body"),
  OUTSIDE("outside", "external organisation"),
  FACT("facts", "fact"),
  APPOINTMENT_ASK("appointment asks", "question asked on an appointment"),
  LADDER("ladders", "ladder"),
  REVIEW("reviews", "review"),
  OCCASION("occasions", "occasion");

  private final String part;
  private final String word;

  SymbolKind(String part, String word) {
    this.part = part;
    this.word = word;
  }

  /** Returns the key of the section that declares them. */
  String part() {
    return part;
  }

  /** Returns the singular noun used in messages. */
  String word() {
    return word;
  }

  /** Returns whether this kind can own a duty. All such kinds share one id namespace. */
  boolean canBeOwner() {
    return this == TAG || this == AGENCY || this == POST || this == BODY || this == OUTSIDE;
  }
}
