# shellcheck shell=sh
# Prints the program that has a port at the vote address, if any. Changes nothing. Arguments: ADDRESS PORT
program_at "$1" "$2"
