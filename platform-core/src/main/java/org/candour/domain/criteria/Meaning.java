package org.candour.domain.criteria;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the answer to a question is, and whose. A framework declares it with {@code means}. */
public enum Meaning {
  SUBJECT_NAME("name of the subject", Shape.TEXT),
  SUBJECT_OTHER_NAMES("other names of the subject", Shape.TEXT),
  SUBJECT_BIRTH("date of birth of the subject", Shape.DATE),
  SUBJECT_ADDRESS("address of the subject", Shape.TEXT),
  SUBJECT_POSTCODE("postcode of the subject", Shape.TEXT),
  SUBJECT_NHS_NUMBER("NHS number of the subject", Shape.TEXT),
  SUBJECT_SEX("sex of the subject", Shape.TEXT_OR_CHOICE),
  SUBJECT_ETHNICITY("ethnicity of the subject", Shape.TEXT_OR_CHOICE),
  SUBJECT_DISABILITY("disability of the subject", Shape.TEXT_OR_CHOICE),
  SUBJECT_DIED("whether the subject died", Shape.YES_OR_NO),
  SUBJECT_DEATH("date of death of the subject", Shape.DATE),
  SUBJECT_HARMED("whether the subject was seriously harmed", Shape.YES_OR_NO),
  SUBJECT_DETAIL("something else about the subject", Shape.ANY),
  INCIDENT_DATE("date of the incident", Shape.DATE),
  ACCOUNT("account of what happened", Shape.TEXT),
  PRESENT_SAFETY("how people are being kept safe", Shape.ANY),
  PROCEEDINGS("parallel proceedings", Shape.ANY),
  DELAYED("whether the review is delayed", Shape.YES_OR_NO),
  DELAY_REASON("reasons for the delay", Shape.TEXT),
  PANEL_DISAGREES("whether the national Panel disagrees", Shape.YES_OR_NO),
  INVOLVEMENT("involvement of the agency", Shape.TEXT),
  REASONS("reasons for the decision", Shape.TEXT),
  TERMS("terms of the review", Shape.ANY),
  LEGAL_BASIS("legal basis of the request", Shape.TEXT_OR_CHOICE),
  PERIOD_START("start of the period under review", Shape.DATE),
  PERIOD_END("end of the period under review", Shape.DATE),
  RECOMMENDATIONS("recommendations of the review", Shape.TEXT),
  FAMILY("family and household", Shape.LIST),
  RELATIONSHIP("relationship to the subject", Shape.TEXT),
  LIVING("whether a relative is living", Shape.TEXT),
  IN_HOUSEHOLD("whether a relative is in the household", Shape.TEXT),
  NAME("name of someone in the case", Shape.TEXT),
  BIRTH("date of birth of someone in the case", Shape.DATE),
  DEATH("date of death of someone in the case", Shape.DATE),
  ADDRESS("address of someone in the case", Shape.TEXT),
  REFERENCE("reference number of someone in the case", Shape.TEXT),
  SCHOOL("name of a school or care setting", Shape.TEXT),
  OTHER_AREA("name of another area", Shape.TEXT_OR_CHOICE),
  OTHER("something else", Shape.ANY),

  /** Nothing was declared, and the id suggests nothing. */
  UNKNOWN("", Shape.ANY);

  /** The kind of answer that can have a meaning. */
  public enum Shape {
    TEXT,
    TEXT_OR_CHOICE,
    DATE,
    YES_OR_NO,
    LIST,
    ANY
  }

  private final String keyword;
  private final Shape shape;

  Meaning(String keyword, Shape shape) {
    this.keyword = keyword;
    this.shape = shape;
  }

  /** Returns those that a framework can declare. */
  public static List<Meaning> declarable() {
    return Stream.of(values()).filter(meaning -> !meaning.keyword.isEmpty()).toList();
  }

  public static Optional<Meaning> withKeyword(String keyword) {
    return declarable().stream().filter(meaning -> meaning.keyword.equals(keyword)).findFirst();
  }

  public String keyword() {
    return keyword;
  }

  public Shape shape() {
    return shape;
  }

  /** Whether an agency needs the answer to find the subject in its own records. */
  public boolean identifiesSubject() {
    return namesSubject()
        || locatesSubject()
        || this == SUBJECT_BIRTH
        || this == SUBJECT_SEX
        || this == SUBJECT_NHS_NUMBER;
  }

  public boolean namesSubject() {
    return this == SUBJECT_NAME || this == SUBJECT_OTHER_NAMES;
  }

  public boolean namesAnyone() {
    return namesSubject() || this == NAME;
  }

  public boolean locatesSubject() {
    return this == SUBJECT_ADDRESS || this == SUBJECT_POSTCODE;
  }

  /** Whether each subject has their own answer, even if no referral asks for it. */
  public boolean describesSubject() {
    return this == SUBJECT_DIED
        || this == SUBJECT_DEATH
        || this == SUBJECT_HARMED
        || this == SUBJECT_DETAIL;
  }

  /** Whether a further subject shares the first one's answer until they are given their own. */
  public boolean isShared() {
    return this == INCIDENT_DATE
        || this == OTHER_AREA
        || this == DELAYED
        || this == PANEL_DISAGREES
        || this == OTHER;
  }

  /** Whether only a fact of the case can have it, because it is read from the case's facts. */
  public boolean needsFact() {
    return identifiesSubject()
        || describesSubject()
        || this == SUBJECT_ETHNICITY
        || this == SUBJECT_DISABILITY
        || this == PANEL_DISAGREES
        || this == DELAYED
        || this == INCIDENT_DATE;
  }

  /** Whether a referral can have only one answer with it. */
  public boolean isSingle() {
    return needsFact() && this != SUBJECT_OTHER_NAMES && this != SUBJECT_DETAIL;
  }

  /** Whether it belongs to a list of relatives, or to a part of one. */
  public boolean needsList() {
    return this == FAMILY || this == RELATIONSHIP || this == LIVING || this == IN_HOUSEHOLD;
  }

  /** Whether every case can hold it with the subject's own details, so that it needs no fact. */
  public boolean isBuiltIn() {
    return this == SUBJECT_OTHER_NAMES
        || this == SUBJECT_ADDRESS
        || this == SUBJECT_SEX
        || this == SUBJECT_ETHNICITY
        || this == SUBJECT_DISABILITY
        || this == SUBJECT_DEATH;
  }
}
