/** The benchmarks that {@code deploy/measure} runs, and the test of the pages' budgets. */
package org.candour.deploy.benchmark;
