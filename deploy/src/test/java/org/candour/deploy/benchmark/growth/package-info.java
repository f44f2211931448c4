/**
 * The benchmark {@code deploy/measure growth}. A class whose name ends in {@code Input} generates
 * one kind of input at any size, and lists the requests that are timed on it.
 */
package org.candour.deploy.benchmark.growth;
