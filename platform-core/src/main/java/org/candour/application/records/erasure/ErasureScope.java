package org.candour.application.records.erasure;

/**
 * The record whose stored data is listed. Every journal value and draft is in exactly one scope.
 */
public sealed interface ErasureScope {
  /** A case, with its draft returns and private notes. */
  record Case(String reference) implements ErasureScope {}

  /** A meeting, with every version of its minutes. */
  record Meeting(String body, String meeting) implements ErasureScope {}

  /** Everything else: people, policy, the calendar and recurring tasks. */
  record Partnership() implements ErasureScope {}
}
