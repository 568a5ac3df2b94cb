"""The parts of scripts/generate-manual.py: a module for each page, and what they share."""
