package org.candour.web.cases.referral;

/** The sections of a referral, in order. */
enum ReferralSection {
  YOU("About you"),
  PEOPLE("Who it is about"),
  FAMILY("Family and household"),
  HAPPENED("What happened"),
  FILES("Files");

  private final String title;

  ReferralSection(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  String heading() {
    return this == PEOPLE ? "Who is it about?" : title;
  }
}
